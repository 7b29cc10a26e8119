import { waitUntil } from '#basics/node/wait/index.ts';
import type { AnsweredCall } from '#platform/rpc/create-host.ts';
import { teachingError } from '../../../model/errors.ts';
import type { LessonAction } from '../../../model/lesson/action.ts';
import type { Facts } from '../../../model/lesson/facts.ts';
import { describeAction } from '../../../model/lesson/format-action.ts';
import { judge } from '../../../model/lesson/judge.ts';
import { keysIn } from '../../../model/lesson/keys-in.ts';
import type { LessonFile } from '../../../model/lesson/lesson-file.ts';
import type { LessonRun } from '../../../model/lesson/lesson.ts';
import { LabFacts, type FactSources } from '../facts/lab-facts.ts';
import type { LearnerRecord, Profile } from '../learner-store.ts';
import { AckOps } from '../perform/ack-ops.ts';
import type { LessonContext } from '../perform/context.ts';
import { Listeners } from '../perform/listeners.ts';
import { perform } from '../perform/perform.ts';
import { Waiter } from '../perform/waiter.ts';
import { enterable } from '../steps.ts';
import { beginStep, forgetFrom, isUnmeasured, measure, newState, stepOf, type LessonState } from './lesson-state.ts';
import { isMeasured } from './passed.ts';
import { putBackSteps } from './put-back.ts';
import { recordOf } from './record.ts';
import { viewOf } from './view.ts';
import { runInTurn, workOf } from './work.ts';

const TICK_MS = 250;
const KEYS_MS = 500;
/** How long to wait for a value that is still unknown. */
const MEASURE_MS = 4_000;
/** How long after Jetlab's actions a measurement waits for the step's condition to hold again. */
const SETTLE_MS = 3_000;

export interface OpenLessonParts {
  sources: FactSources;
  file: LessonFile;
  /** How many nodes the lab had before the lesson. */
  nodes: number;
  profile: Profile;
  /** The learner's earlier progress; `null` to start from the beginning. */
  record: LearnerRecord | null;
  onChange(run: LessonRun): void;
  /** Called at each step with the learner's current progress, to save it. */
  keep(record: LearnerRecord): void;
}

/**
 * Runs the open lesson, step by step. While `preparing`, it runs the lesson's set-up and the `enter` actions of the
 * first step to show. During a `step`, every 250 ms it reads the lab's facts, checks the step's condition, takes
 * measurements and publishes the view. After the last step, or when the learner leaves, it restores the lab
 * (`cleaning`) and ends as `put-back`.
 */
export class OpenLesson {
  readonly #parts: OpenLessonParts;
  readonly #facts: LabFacts;
  readonly #state: LessonState;
  readonly #left = new AbortController();
  /** Aborted only when the lab stops. When the lesson ends in any other way, Jetlab first restores the lab. */
  readonly #over = new AbortController();
  readonly #ackOps: AckOps;
  readonly #listeners: Listeners;
  readonly #timers: NodeJS.Timeout[];
  readonly #before: LearnerRecord | null;
  #working: Promise<void> = Promise.resolve();
  #puttingBack: Promise<void> | null = null;
  /** The last `performance.now()` time at which Jetlab was seen performing the step's actions for the learner. */
  #actedAt = -Infinity;

  constructor(parts: OpenLessonParts) {
    this.#parts = parts;
    this.#before = parts.record;
    this.#state = newState(parts.file, parts.profile, parts.record);
    this.#facts = new LabFacts(parts.sources);
    this.#ackOps = new AckOps(parts.sources.host);
    this.#listeners = new Listeners(parts.sources.host);
    this.#timers = [setInterval(() => this.#tick(), TICK_MS), setInterval(() => void this.#askKeys(), KEYS_MS)];
    this.#working = this.#enter(this.#state.index).catch(() => undefined);
  }

  get title(): string {
    return this.#state.file.title;
  }

  onCall(call: AnsweredCall): void {
    this.#facts.onCall(call);
  }

  /** @throws JetlabError `lesson-step` if the step is not done */
  async next(): Promise<void> {
    const { step } = viewOf(this.#state, this.#factsNow());
    if (!step.next.can) throw teachingError('lesson-step', { step: step.title, reason: lower(step.next.reason ?? '') });
    const { index } = this.#state;
    const isMeasured = (): boolean => {
      const facts = this.#factsNow();
      return !this.#isSettling(facts) && !isUnmeasured(this.#state, facts);
    };
    if (!isMeasured()) await waitUntil(isMeasured, { timeoutMs: MEASURE_MS, everyMs: TICK_MS / 2 });
    if (this.#state.index !== index || this.#state.at !== 'step') return;
    const last = index + 1 >= this.#state.file.steps.length;
    beginStep(this.#state, index + 1);
    if (last) this.#state.isDone = true;
    this.#keep();
    if (last) await this.#putBack();
    else this.#tick();
  }

  /** @throws JetlabError `lesson-step` */
  async goTo(id: string): Promise<void> {
    const index = this.#indexOf(id);
    this.#requireIdle();
    if (index <= this.#state.furthest) {
      beginStep(this.#state, index);
      this.#keep();
      return this.#tick();
    }
    if (this.#state.file.steps[index]?.enter === undefined) {
      throw teachingError('lesson-step', { step: this.#titleOf(index), reason: 'do the earlier steps first' });
    }
    await this.#enterAnew(index);
  }

  /** @throws JetlabError `lesson-step` */
  async repeat(id: string): Promise<void> {
    const index = this.#indexOf(id);
    this.#requireIdle();
    await this.#enterAnew(enterable(this.#state.file, index));
  }

  /** @throws JetlabError `lesson-step` */
  answer(id: string, value: string | number): void {
    const step = this.#state.file.steps.find((step) => step.id === id);
    const refuse = (reason: string): never => {
      throw teachingError('lesson-step', { step: step?.title ?? id, reason });
    };
    if (step?.kind !== 'predict') return refuse('it does not ask for a prediction');
    const { choices, number } = step;
    if (choices && !choices.some((choice) => choice.id === value)) return refuse('this choice does not exist');
    if (number && !(typeof value === 'number' && value >= number.min && value <= number.max)) {
      return refuse(`it asks for a number from ${number.min} to ${number.max}`);
    }
    if (isMeasured(this.#state, step)) return refuse('Jetlab has already measured the result');
    this.#state.answers.set(id, value);
    this.#keep();
    this.#tick();
  }

  /**
   * Performs the actions of the current step for the learner.
   *
   * @throws JetlabError `lesson-step`, or the error of an action that failed
   */
  async doForMe(id: string): Promise<void> {
    const step = stepOf(this.#state);
    if (step?.kind !== 'do' || step.id !== id || this.#state.at !== 'step') {
      throw teachingError('lesson-step', { step: id, reason: 'another step is open now' });
    }
    this.#requireIdle();
    const work = workOf(step.forMe.map(describeAction));
    this.#state.forMe = work;
    const doing = runInTurn(work, this.#doings(step.forMe), () => this.#tick());
    this.#working = doing.catch(() => undefined);
    await doing;
  }

  /**
   * Restores the lab, and resolves when that is done.
   *
   * @throws JetlabError the error of the cleanup step that failed
   */
  async leave(): Promise<void> {
    if (this.#state.at === 'put-back') return;
    this.#left.abort(teachingError('lesson-not-open', {}));
    await this.#working;
    this.#keep();
    await this.#putBack();
  }

  /**
   * Stops all work and all updates of the view, without restoring the lab. `LearnerStore.open` records the lesson, so
   * that its changes can be undone later.
   */
  async close(): Promise<void> {
    const gone = teachingError('lesson-not-open', {});
    this.#left.abort(gone);
    this.#over.abort(gone);
    for (const timer of this.#timers) clearInterval(timer);
    this.#facts.close();
    await Promise.allSettled([this.#working, this.#ackOps.close(), this.#listeners.close()]);
  }

  async #enterAnew(index: number): Promise<void> {
    this.#state.at = 'preparing';
    forgetFrom(this.#state, index);
    beginStep(this.#state, index);
    this.#state.furthest = index;
    const entering = this.#heal(this.#left.signal).then(() => this.#enter(index));
    this.#working = entering.catch(() => undefined);
    await entering;
  }

  /** Prepares the lab for the step at `index`. */
  async #enter(index: number): Promise<void> {
    const { file } = this.#state;
    const actions = [...file.setUp, ...(file.steps[index]?.enter ?? [])];
    this.#state.at = 'preparing';
    await this.#workOff(actions.map(describeAction), this.#doings(actions));
    beginStep(this.#state, index);
    this.#state.at = 'step';
    this.#keep();
    this.#tick();
  }

  /** Restores the lab. Concurrent calls share one run, and a call after a failure tries again. */
  #putBack(): Promise<void> {
    const begin = async (): Promise<void> => {
      this.#state.at = 'cleaning';
      await this.#heal(this.#over.signal);
      this.#state.at = 'put-back';
      this.#tick();
    };
    return (this.#puttingBack ??= begin().finally(() => (this.#puttingBack = null)));
  }

  /** Restores the lab to its state before the lesson. */
  async #heal(signal: AbortSignal): Promise<void> {
    const steps = putBackSteps({ ...this.#state.file.changes, nodes: this.#parts.nodes }, this.#context(signal));
    await this.#workOff(
      steps.map(({ text }) => text),
      steps.map(({ run }) => run),
    );
  }

  /** Runs the actions that prepare or restore the lab, in order, and shows their progress. */
  async #workOff(texts: readonly string[], doings: readonly (() => Promise<void>)[]): Promise<void> {
    this.#state.work = workOf(texts);
    try {
      await runInTurn(this.#state.work, doings, () => this.#tick());
    } catch (error) {
      if (!this.#left.signal.aborted || this.#state.at === 'cleaning') this.#state.at = 'failed';
      this.#tick();
      throw error;
    }
  }

  #doings(actions: readonly LessonAction[]): (() => Promise<void>)[] {
    const context = this.#context(this.#left.signal);
    return actions.map((action) => () => perform(action, context));
  }

  #tick(): void {
    if (this.#over.signal.aborted) return;
    const facts = this.#factsNow();
    if (this.#state.at === 'step') this.#judge(facts);
    this.#parts.onChange(viewOf(this.#state, facts));
  }

  /** If the condition of the step is true, records who fulfilled it and measures the values. */
  #judge(facts: Facts): void {
    const step = stepOf(this.#state);
    if (step === null) return;
    measure(this.#state, facts, 'begin');
    if (!('until' in step) || step.until === undefined) return;
    const isActing = this.#state.forMe?.state === 'running';
    if (isActing) this.#actedAt = performance.now();
    if (!this.#state.doneBy.has(step.id)) {
      if (!judge(step.until, facts).isMet) return;
      this.#state.doneBy.set(step.id, this.#state.forMe === null ? 'you' : 'jetlab');
      this.#keep();
    }
    // Do not measure while Jetlab's own actions are still running. A condition such as "at least one message" is
    // already true after the first of twenty publishes.
    if (!isActing && !this.#isSettling(facts)) measure(this.#state, facts, 'end');
  }

  /**
   * Whether to delay the step's measurements, because Jetlab has just performed the step's actions and its condition is
   * momentarily false again. For example, under load a follower falls behind for a moment, and a measurement taken then
   * would contradict the finished step.
   */
  #isSettling(facts: Facts): boolean {
    const step = stepOf(this.#state);
    if (step?.kind !== 'do' || step.measure.length === 0) return false;
    return performance.now() - this.#actedAt < SETTLE_MS && !judge(step.until, facts).isMet;
  }

  async #askKeys(): Promise<void> {
    const step = stepOf(this.#state);
    if (step === null) return;
    const until = 'until' in step ? step.until : undefined;
    const preparing = this.#state.at === 'preparing' ? [...this.#state.file.setUp, ...(step.enter ?? [])] : [];
    const actions = [...preparing, ...(step.kind === 'do' ? step.forMe : [])];
    await this.#facts.askKeys(keysIn({ until, readings: [...step.figures, ...step.measure], actions }));
  }

  #factsNow(): Facts {
    return this.#facts.at({ at: this.#state.stepAt, values: this.#state.values });
  }

  #context(signal: AbortSignal): LessonContext {
    return {
      host: this.#parts.sources.host,
      facts: () => this.#factsNow(),
      waiter: new Waiter(signal),
      ackOps: this.#ackOps,
      listeners: this.#listeners,
      owns: this.#state.file.changes,
    };
  }

  #keep(): void {
    this.#parts.keep(recordOf(this.#state, this.#before));
  }

  #indexOf(id: string): number {
    const index = this.#state.file.steps.findIndex((step) => step.id === id);
    if (index < 0) throw teachingError('lesson-step', { step: id, reason: 'this step does not exist' });
    return index;
  }

  #titleOf(index: number): string {
    return this.#state.file.steps[index]?.title ?? '';
  }

  #requireIdle(): void {
    const isBusy = this.#state.at !== 'step' || this.#state.forMe?.state === 'running';
    if (isBusy)
      throw teachingError('lesson-step', {
        step: this.#titleOf(this.#state.index),
        reason: 'Jetlab is already doing it',
      });
  }
}

function lower(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1);
}
