import { type PointName } from '#features/cluster/model/points.ts';
import type { LessonRun, LessonStepKind, LessonSummary } from '#features/teaching/model/lesson/lesson.ts';
import { pointOf, roleIn } from '#features/teaching/model/lesson/points.ts';
import type { Selection } from '#renderer/state/cluster-view.ts';
import type { IconName } from '#renderer/ui/Icon.tsx';

/** The label and icon for each kind of lesson step. */
export const KIND_LABELS: Record<LessonStepKind, { word: string; icon: IconName }> = {
  explain: { word: 'Explain', icon: 'book' },
  predict: { word: 'Predict', icon: 'split' },
  do: { word: 'Do', icon: 'target' },
  observe: { word: 'Observe', icon: 'eye' },
  check: { word: 'Check', icon: 'check' },
  results: { word: 'Results', icon: 'monitor' },
  cleanup: { word: 'Restore', icon: 'restart' },
};

export const SEES_ICONS: Record<LessonSummary['sees'][number]['icon'], IconName> = {
  leader: 'leader',
  clock: 'clock',
  storage: 'catching-up',
  check: 'check',
  message: 'send',
  people: 'users',
  link: 'link',
  key: 'kv',
  fault: 'bolt',
  loss: 'warn',
};

/** Describes the current step, such as "Step 4 of 7, Do: Kill the leader". */
export function stepSentence(run: Pick<LessonRun, 'index' | 'steps' | 'step'>): string {
  return `Step ${run.index + 1} of ${run.steps.length}, ${KIND_LABELS[run.step.kind].word}: ${run.step.title}`;
}

/** What the lesson changes in the lab, as rows for an inspector or a dialog. */
export function changeRows(changes: LessonSummary['changes']): [what: string, becomes: string][] {
  const deleted = (names: readonly string[]) => `${names.join(', ')}, deleted at the end`;
  return [
    ['Cluster', changes.cluster ?? 'no change'],
    ...(changes.streams.length === 0
      ? []
      : [[changes.streams.length === 1 ? 'Stream' : 'Streams', deleted(changes.streams)] as [string, string]]),
    ...(changes.mappings.length === 0 ? [] : [['Subject mappings', deleted(changes.mappings)] as [string, string]]),
    ...(changes.buckets.length === 0
      ? []
      : [[changes.buckets.length === 1 ? 'Bucket' : 'Buckets', deleted(changes.buckets)] as [string, string]]),
    ...(changes.design === undefined ? [] : [['Design', deleted([changes.design])] as [string, string]]),
    ['Your streams', changes.cluster === null ? 'no change' : 'none is deleted, but they run on the same nodes'],
  ];
}

/** Returns sentences that say what Jetlab restores when the learner leaves the lesson. */
export function putBackSentences(changes: LessonSummary['changes'] | undefined): string[] {
  if (!changes) return ['Jetlab deletes what the lesson created and repairs what it broke.'];
  const made = [...changes.streams, ...changes.buckets];
  return [
    ...(made.length > 0 ? [`${made.join(', ')} ${made.length === 1 ? 'is' : 'are'} deleted with all messages.`] : []),
    ...(changes.design === undefined ? [] : [`Jetlab stops and removes the design ${changes.design}.`]),
    ...(changes.cluster === null ? [] : ['Jetlab starts nodes that are down and clears the faults of the lesson.']),
    'Your own streams do not change.',
  ];
}

/**
 * Resolves the name of a UI element that a lesson highlights. Lessons can refer to a node by its role, but UI elements
 * are named after nodes. So the role is replaced by the node that has it: `node.leader.kill` -> `node.n1.kill`.
 */
export function resolvedPoint(point: PointName, places: LessonRun['places']): PointName {
  const role = roleIn(point);
  if (role === null) return point;
  const node = places[role];
  return node === null ? 'stage' : (point.replace(`.${role}`, `.${node}`) as PointName);
}

/**
 * The titles for the list of steps. A step that explains or shows a result has none yet while a prediction before it is
 * open, because its title can be the answer.
 */
export function stepTitles(steps: readonly Pick<LessonRun['steps'][number], 'kind' | 'title' | 'state'>[]): string[] {
  const open = steps.findIndex(({ kind, state }) => kind === 'predict' && (state === 'now' || state === 'to-come'));
  return steps.map(({ kind, title, state }, at) => {
    const showsResult = kind === 'explain' || kind === 'observe' || kind === 'check';
    return showsResult && state === 'to-come' && open >= 0 && open < at ? 'After your prediction' : title;
  });
}

/** The node or link on the Cluster screen that an element belongs to. */
export function selectionOf(point: PointName, places: LessonRun['places']): Selection {
  const [kind, name = ''] = resolvedPoint(point, places).split('.');
  if (kind === 'node') return { at: 'node', node: name };
  return kind === 'link' ? { at: 'link', link: name } : { at: 'nothing' };
}

/**
 * Returns the path of the screen that has the element which a lesson highlights; `null` if the element is on every
 * screen or in a drawer.
 */
export function pathOfPoint(point: PointName, places: LessonRun['places']): string | null {
  const { at } = pointOf(point);
  if (at.on !== 'path') return null;
  const path: string[] = [];
  for (const part of at.path.split('/')) {
    const name = part.startsWith(':')
      ? places[part.slice(1) as 'stream' | 'consumer' | 'bucket' | 'key' | 'sequence']
      : part;
    // Until the lesson has created the stream or consumer, show the list in which it will appear.
    if (name == null) break;
    path.push(encodeURIComponent(name));
  }
  // The keys of a bucket are shown beside the value of one of them.
  if (point === 'kv.keys' && places.bucket !== null && places.key) path.push(encodeURIComponent(places.key));
  return path.join('/');
}

/**
 * For screens without their own icon in the navigation rail, the icon to highlight instead. The key is the first
 * segment of the screen's path.
 */
const WITHIN: Record<string, PointName> = { 'dead-letters': 'rail.streams' };

/**
 * Returns the UI elements that a lesson can highlight to lead the user to `point`, in order of preference. First comes
 * that element itself, then the node card that contains it (if any), then its screen's icon in the navigation rail.
 */
export function pointsLeadingTo(point: PointName): PointName[] {
  const { at } = pointOf(point);
  if (at.on !== 'path') return [point];
  const part = at.path.split('/')[1] ?? '';
  const card = /^(node\.[a-z0-9]+)\./.exec(point)?.[1] as PointName | undefined;
  return [point, ...(card ? [card] : []), WITHIN[part] ?? (`rail.${part}` as PointName)];
}
