import type { AnsweredCall } from '#platform/rpc/create-host.ts';
import { beginOf, type LectureFile, type Scene } from '../../model/lecture/lecture-file.ts';
import type { LessonAction } from '../../model/lesson/action.ts';
import type { Facts } from '../../model/lesson/facts.ts';
import { describeAction } from '../../model/lesson/format-action.ts';
import { judge } from '../../model/lesson/judge.ts';
import { keysIn } from '../../model/lesson/keys-in.ts';
import { readFact } from '../../model/lesson/read-facts.ts';
import type { Value } from '../../model/lesson/reading.ts';
import { LabFacts, type FactSources } from '../lesson/facts/lab-facts.ts';
import type { Work } from '../lesson/open/lesson-state.ts';
import { putBackSteps, type PutBackStep } from '../lesson/open/put-back.ts';
import { runInTurn, workOf } from '../lesson/open/work.ts';
import { AckOps } from '../lesson/perform/ack-ops.ts';
import type { LessonContext } from '../lesson/perform/context.ts';
import { Listeners } from '../lesson/perform/listeners.ts';
import { perform } from '../lesson/perform/perform.ts';
import { Waiter } from '../lesson/perform/waiter.ts';
import type { BorrowedLab } from './borrowed-lab.ts';

const KEYS_MS = 500;
/** How long a scene waits for its `until` condition after its action. */
const UNTIL_MS = 60_000;
/** How long a scene waits for a measured value that is not known yet. */
const MEASURE_MS = 4_000;

interface ScenePlayerParts {
  sources: FactSources;
  borrowed: BorrowedLab;
  lecture: LectureFile;
  scene: Scene;
  /** The measured values of the lecture. The scene adds its own. */
  values: Map<string, Value>;
  /** Called whenever the progress of preparing or restoring the lab changes. */
  onChange(): void;
}

/**
 * Plays one scene (a section of a lecture) on the lab: prepares the lab, runs the scene's action, and measures its
 * values. `signal` aborts its actions.
 */
export class ScenePlayer {
  readonly #parts: ScenePlayerParts;
  readonly #signal: AbortSignal;
  readonly #facts: LabFacts;
  readonly #ackOps: AckOps;
  readonly #listeners: Listeners;
  readonly #asking: NodeJS.Timeout;
  #since = Date.now();
  work: Work | null = null;

  constructor(parts: ScenePlayerParts, signal: AbortSignal) {
    const { host } = parts.sources;
    this.#parts = parts;
    this.#signal = signal;
    this.#facts = new LabFacts(parts.sources);
    this.#ackOps = new AckOps(host);
    this.#listeners = new Listeners(host);
    for (const { name } of parts.scene.measure) parts.values.delete(name);
    const { act, figures, measure } = parts.scene;
    const actions = [...beginOf(parts.lecture, parts.scene).lab, ...(act?.do ?? [])];
    const keys = keysIn({ until: act?.until, readings: [...figures, ...measure], actions });
    this.#asking = setInterval(() => void this.#facts.askKeys(keys), KEYS_MS);
  }

  get facts(): Facts {
    return this.#facts.at({ at: this.#since, values: this.#parts.values });
  }

  onCall(call: AnsweredCall): void {
    this.#facts.onCall(call);
  }

  /** Removes the leftovers of earlier scenes, and creates this scene's starting state. */
  async begin(): Promise<void> {
    const { lecture, scene, borrowed } = this.#parts;
    const { state, nodes, lab, load } = beginOf(lecture, scene);
    const makes: LessonAction[] = [...lab, ...(load ? [{ do: 'load.start' as const, ...load }] : [])];
    await this.#workOff([
      ...putBackSteps({ ...lecture.changes, nodes: borrowed.size }, this.#context(this.#signal)),
      { text: formatLabState(state, nodes), run: () => borrowed.borrow({ state, nodes }) },
      ...makes.map((action) => ({ text: describeAction(action), run: () => this.#perform(action) })),
    ]);
  }

  /**
   * Runs the scene's action, and measures its values.
   *
   * @throws JetlabError the error of an action that failed, or `not-ready-in-time` if the scene's `until` condition
   *   does not come true
   */
  async act(): Promise<void> {
    const { act, measure } = this.#parts.scene;
    if (!act) return;
    this.#since = Date.now();
    const before = measure.filter(({ at }) => at === 'begin');
    // Wait longer if the value to measure is a leader or a node: the scene's action targets that node, and an election
    // may still be running.
    await this.#measure(before, before.some(({ see }) => see === 'leader' || see === 'node') ? UNTIL_MS : MEASURE_MS);
    this.#since = Date.now();
    for (const action of act.do) await this.#perform(action);
    const { until } = act;
    let failure: unknown = null;
    if (until) {
      const seen = (): string =>
        judge(until, this.facts)
          .parts.map(({ text, seen: now }) => `${text} (${now})`)
          .join('; ');
      const isSo = (): boolean => judge(until, this.facts).isMet;
      await new Waiter(this.#signal).until('What the scene waits for', isSo, UNTIL_MS, seen).catch((error: unknown) => {
        failure = error;
      });
    }
    // Measures before throwing, so that the values are shown even if the scene's expectation failed.
    await this.#measure(measure.filter(({ at }) => at !== 'begin'));
    if (failure !== null) throw failure as Error;
  }

  /** Restores the lab to its state before the lecture. */
  async restore(signal: AbortSignal): Promise<void> {
    const { lecture, borrowed } = this.#parts;
    await this.#workOff([
      ...putBackSteps({ ...lecture.changes, nodes: borrowed.size }, this.#context(signal)),
      { text: 'Give back your own lab', run: () => borrowed.giveBack() },
    ]);
  }

  async close(): Promise<void> {
    clearInterval(this.#asking);
    this.#facts.close();
    await Promise.allSettled([this.#ackOps.close(), this.#listeners.close()]);
  }

  #perform(action: LessonAction): Promise<void> {
    return perform(action, this.#context(this.#signal));
  }

  async #workOff(steps: readonly PutBackStep[]): Promise<void> {
    this.work = workOf(steps.map(({ text }) => text));
    await runInTurn(
      this.work,
      steps.map(({ run }) => run),
      this.#parts.onChange,
    );
    this.work = null;
  }

  /**
   * Takes the measurements, and waits up to `withinMs` for values that are unknown. A value that stays unknown is shown
   * as unknown.
   */
  async #measure(measures: Scene['measure'], withinMs = MEASURE_MS): Promise<void> {
    const { values } = this.#parts;
    const isMissing = (): boolean => {
      for (const measure of measures)
        if ((values.get(measure.name) ?? null) === null) values.set(measure.name, readFact(measure, this.facts));
      return measures.some(({ name }) => values.get(name) === null);
    };
    await new Waiter(this.#signal)
      .until('The values of the scene', () => !isMissing(), withinMs)
      .catch(() => undefined);
    this.#signal.throwIfAborted();
  }

  #context(signal: AbortSignal): LessonContext {
    return {
      host: this.#parts.sources.host,
      facts: () => this.facts,
      waiter: new Waiter(signal),
      ackOps: this.#ackOps,
      listeners: this.#listeners,
      owns: this.#parts.lecture.changes,
    };
  }
}

function formatLabState(state: string | null, nodes: number | null): string {
  if (state !== null) return `Use the lab state “${state}”`;
  return nodes === null ? 'Use the lab as it is' : `Use a lab of ${nodes === 1 ? 'one node' : `${nodes} nodes`}`;
}
