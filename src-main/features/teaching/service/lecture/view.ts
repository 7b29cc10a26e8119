import type { ErrorValue } from '#basics/errors/error-value.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { beatsOf, type Beat, type LectureFile, type Scene, type Shows } from '../../model/lecture/lecture-file.ts';
import type { LectureRun } from '../../model/lecture/lecture.ts';
import type { Facts } from '../../model/lesson/facts.ts';
import { describeAction } from '../../model/lesson/format-action.ts';
import { unitOf, formatValue } from '../../model/lesson/format-value.ts';
import type { LessonValue } from '../../model/lesson/lesson.ts';
import { groupId } from '../../model/lesson/names.ts';
import { nodeMeant, readFact } from '../../model/lesson/read-facts.ts';
import type { Value } from '../../model/lesson/reading.ts';
import { blocksOf } from '../lesson/text-blocks.ts';
import type { ScenePlayer } from './scene-player.ts';
import type { SceneTimes } from './scene-times.ts';

/** The state of the open lecture. It does not include the state of the lab. */
export interface LectureState {
  file: LectureFile;
  isTrial: boolean;
  startedAt: number;
  last: number;
  index: number;
  at: LectureRun['at'];
  beat: Beat;
  round: number;
  actedAt: number | null;
  isActed: boolean;
  failure: ErrorValue | null;
  /**
   * The node in the spotlight. If the scene names a role, this is the node that first had the role: the spotlight does
   * not move to a new leader.
   */
  spotlight: string | null;
  values: ReadonlyMap<string, Value>;
}

/** A replay begins this long before the event that it is meant to show. */
const BEFORE_MS = 1_000;

const NEXT: Record<Beat, string> = {
  show: 'Show the scene',
  ask: 'Ask the question',
  act: 'Let it happen',
  answer: 'Show the answer',
  replay: 'Replay it',
};

/** Builds the value of `lecture.run`, which the speaker's and the audience's windows show. */
export function viewOf(state: LectureState, player: ScenePlayer | null, times: SceneTimes): LectureRun {
  const { file, isTrial, startedAt, last, index, at, beat, round, failure } = state;
  const scene = file.scenes[index]!;
  return {
    id: file.id,
    title: file.title,
    startedAt,
    isTrial,
    at,
    index,
    last,
    beat,
    failure,
    beats: beatsOf(scene),
    scenes: file.scenes.map((scene) => ({
      id: scene.id,
      title: scene.title,
      minutes: scene.minutes,
      ...times.of(file, scene),
    })),
    scene: { round, ...sceneView(state, scene, player?.facts ?? null) },
    work: player?.work
      ? { actions: player.work.actions.map((action) => ({ ...action })), failure: player.work.failure }
      : null,
    next: nextOf(state, scene),
  };
}

function sceneView(state: LectureState, scene: Scene, facts: Facts | null): Omit<LectureRun['scene'], 'round'> {
  const { file, actedAt, beat } = state;
  const { shows, question, answer, act } = scene;
  const text = (of: string | undefined) => (of === undefined ? [] : blocksOf(of, (name) => measured(state, name)));
  const isOpen = state.at !== 'restoring' && state.at !== 'over';
  if (shows?.spotlight !== undefined && facts !== null) state.spotlight ??= nodeMeant(shows.spotlight, facts);
  const isAnswered = beat === 'answer' || beat === 'replay' || (answer === undefined && state.isActed);
  return {
    text: text(scene.text),
    notes: text(scene.notes),
    path: pathOf(shows),
    group: groupOf(file, shows),
    // Turn the spotlight off once the scene's action has run, because its effects concern the whole cluster.
    spotlight: isOpen && actedAt === null ? state.spotlight : null,
    figures: scene.figures.map((figure) => ({
      label: figure.label,
      value: valueOf(facts === null ? null : readFact(figure, facts), unitOf(figure)),
      isOnStage: pathOf(shows) === '/cluster' && isInTopology(figure, groupOf(file, shows)),
    })),
    question: question ? { question: question.ask, asks: asksOf(question), isOpen: beat === 'ask' } : null,
    act: act?.do.map(describeAction) ?? [],
    actedAt,
    answer:
      answer && isAnswered
        ? {
            text: text(answer.text),
            rows: answer.values.map((name) => ({ label: labelOf(file, name), value: measured(state, name) })),
          }
        : null,
    right: question && isAnswered ? rightOf(state, question) : null,
    replay: isOpen && beat === 'replay' ? replayOf(scene, actedAt, facts) : null,
  };
}

function isInTopology(figure: Scene['figures'][number], group: string | null): boolean {
  if (figure.see === 'leader') return groupId(figure.group) === group;
  return ['nodes.ready', 'load.perSecond', 'load.gapNow'].includes(figure.see);
}

function asksOf({ choices, number }: NonNullable<Scene['question']>) {
  if (number)
    return { kind: 'number' as const, unit: number.unit, min: number.min, max: number.max, within: number.within };
  return { kind: 'choice' as const, choices: (choices ?? []).map(({ id, text }) => ({ id, text })) };
}

/** The right answer, in the unit of the question. */
function rightOf(state: LectureState, { choices, number }: NonNullable<Scene['question']>): string | number | null {
  if (!number) return choices?.find(({ right }) => right)?.id ?? null;
  const { value } = measured(state, number.near);
  if (typeof value !== 'number') return null;
  return number.unit === 's' ? value / 1_000 : value;
}

function replayOf({ replay }: Scene, actedAt: number | null, facts: Facts | null): LectureRun['scene']['replay'] {
  if (!replay || actedAt === null) return null;
  const kind = ({ act: null, election: 'leader.elected', outage: 'publish.gap' } as const)[replay.from];
  const isMeant = (event: TimelineEvent): boolean => event.kind === kind && event.at >= actedAt;
  return { at: (facts?.events.find(isMeant)?.at ?? actedAt) - BEFORE_MS, speed: replay.speed };
}

function nextOf(state: LectureState, scene: Scene): LectureRun['next'] {
  const { at, beat, index, last, file } = state;
  const beats = beatsOf(scene);
  const next = beats[beats.indexOf(beat) + 1];
  const following = file.scenes[index + 1];
  const title =
    next !== undefined ? NEXT[next] : index < last && following ? `Next scene: ${following.title}` : 'End the lecture';
  const wait = (reason: string) => ({ title, reason });
  switch (at) {
    case 'preparing':
      return beat === 'act' || (next !== 'ask' && next !== 'act')
        ? wait('Jetlab prepares the lab')
        : { title, reason: null };
    case 'acting':
      return wait('This is not finished yet');
    case 'failed':
      return { title: 'Begin the scene again', reason: null };
    case 'restoring':
      return wait('Jetlab restores the lab');
    case 'over':
      return wait('The lecture is over');
    case 'ready':
      return { title, reason: null };
  }
}

function measured({ file, values }: LectureState, name: string): LessonValue {
  const from = file.scenes.flatMap(({ measure }) => measure).find((item) => item.name === name);
  return valueOf(values.get(name) ?? null, from ? unitOf(from) : '');
}

function valueOf(value: Value, unit: ReturnType<typeof unitOf>): LessonValue {
  return { value, unit, text: formatValue(value, unit) };
}

function labelOf(file: LectureFile, name: string): string {
  return file.scenes.flatMap(({ measure }) => measure).find((item) => item.name === name)?.label ?? name;
}

function pathOf({ screen = 'cluster', stream, bucket }: Partial<Shows> = {}): string {
  const ofStream = stream === undefined ? '/streams' : `/streams/${stream}`;
  switch (screen) {
    case 'raft':
      return '/cluster/raft';
    case 'messages':
    case 'consumers':
      return stream === undefined ? ofStream : `${ofStream}/${screen}`;
    case 'keys':
      return bucket === undefined ? '/kv' : `/kv/${bucket}`;
    case 'cluster':
    case 'streams':
    case 'live':
      return `/${screen}`;
  }
}

function groupOf({ changes }: LectureFile, shows: Shows | undefined): string | null {
  const meant = shows?.group ?? shows?.stream ?? changes.streams[0];
  return meant === undefined ? null : groupId(meant);
}
