import { nanos } from '#basics/text/duration.ts';
import type { AccountEditor } from '#features/target/service/account-editor.ts';
import type { Target } from '#features/target/service/target.ts';
import type { Journal, JournalEntry } from '#platform/workspace/journal.ts';
import { emptyDesign, type PlannedStream } from '../../model/document.ts';
import { proposePartitions, type PartitionPlan } from '../../model/partition/propose.ts';
import type { TrialInput } from '../../model/partition/trial.ts';

/** The prefix of a partition trial's subjects. It keeps them apart from the user's subjects. */
export const TRIAL_SUBJECT = 'jetlab-trial';
const KEY = 'jetlabKey';
const ORIGIN = 'JETLAB_TRIAL';
/**
 * The `ack_wait` of a trial's consumers. It is shorter than the value that `proposePartitions` recommends, so that the
 * message of a killed worker is redelivered soon.
 */
const ACK_WAIT = nanos({ seconds: 3 });
const TIMEOUT_MS = 30_000;

/**
 * Creates and removes the streams, mapping and consumers of a partition trial. They follow the plan of
 * `proposePartitions`, but use `TRIAL_SUBJECT` instead of the user's subject.
 */
export class TrialAssets {
  readonly plan: PartitionPlan;
  readonly #lab: Target;
  readonly #extras: AccountEditor;
  readonly #input: TrialInput;
  readonly #origins: PlannedStream[];
  readonly #journal: Journal;
  #entry: JournalEntry | null = null;

  constructor(lab: Target, extras: AccountEditor, input: TrialInput, journal: Journal) {
    this.#journal = journal;
    const { way, partitions, members: workers } = input;
    this.#lab = lab;
    this.#extras = extras;
    this.#input = input;
    this.#origins = way === 'source' ? [{ name: ORIGIN, subjects: [`${TRIAL_SUBJECT}.>`] }] : [];
    const subjects = [{ subject: `${TRIAL_SUBJECT}.{${KEY}}` }];
    const design = { ...emptyDesign('trial'), subjects, streams: this.#origins };
    this.plan = proposePartitions(design, { key: KEY, way, partitions, workers });
  }

  async create(): Promise<void> {
    await this.remove();
    const streams = [...this.#origins, this.plan.stream].map(({ name }) => name).join(' and ');
    this.#entry = this.#journal.begin({
      notice: `Jetlab stopped during a trial of partitions. ${streams} may be left in the lab. The next trial deletes what is left.`,
    });
    const num_replicas = Math.min(3, this.#lab.status.nodes.length);
    for (const stream of [...this.#origins, this.plan.stream]) {
      await this.#lab.run.account.api.createStream(stream.name, { ...stream, num_replicas }, changeOf(stream.name));
    }
    await Promise.all(
      this.plan.consumers.map(({ stream, ...planned }) => {
        const config = { ...planned, ack_wait: ACK_WAIT, max_ack_pending: this.#input.maxAckPending };
        const body = { stream_name: stream, config, action: 'create' };
        return this.#lab.run.account.api.createConsumer(stream, planned.durable_name ?? '', body, changeOf(stream));
      }),
    );
    if (this.plan.mappings.length === 0) return;
    const { present } = this.#extras;
    await this.#extras.write({ ...present, mappings: [...present.mappings, ...this.plan.mappings] });
  }

  /** Removes the assets, including those left by a trial that crashed. */
  async remove(): Promise<void> {
    const { present } = this.#extras;
    const mappings = present.mappings.filter(({ subject }) => !subject.startsWith(`${TRIAL_SUBJECT}.`));
    if (mappings.length < present.mappings.length) await this.#extras.write({ ...present, mappings });
    for (const stream of [this.plan.stream.name, ORIGIN]) {
      // Ignore errors, because the stream usually does not exist.
      await this.#lab.run.account.api.deleteStream(stream, changeOf(stream, 5_000)).catch(() => undefined);
    }
    this.#entry?.[Symbol.dispose]();
  }
}

function changeOf(stream: string, timeoutMs = TIMEOUT_MS) {
  return { request: `a change of ${stream}`, stream, timeoutMs };
}
