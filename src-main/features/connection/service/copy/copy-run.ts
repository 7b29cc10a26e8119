import { natsError } from '#basics/errors/nats-errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { PublishTo } from '#features/message/service/publish/publish-one.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { createStream } from '#features/stream/service/create-stream.ts';
import { settledMeta } from '#features/stream/service/meta-quorum.ts';
import { updateStream } from '#features/stream/service/update-stream.ts';
import type { Target } from '#features/target/service/target.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { CopiedStream, CopyJob, CopyPlan } from '../../model/copy.ts';
import { copyConsumers, noteCopied, restorePositions } from './copy-consumers.ts';
import { addProblem, copyMessages } from './copy-stream.ts';
import { labConfig, whileCopied } from './lab-config.ts';
import type { Mask } from './mask.ts';
import { shareOfFirst } from './order.ts';

interface CopyRunOptions {
  plan: CopyPlan;
  mask: Mask;
  source: AccountSession;
  lab: Target;
  to: PublishTo;
  /** The streams, in the order in which they are copied. */
  streams: readonly StreamDetail[];
  signal: AbortSignal;
}

/** Copies the streams of a plan, one after the other. */
export class CopyRun {
  readonly #options: CopyRunOptions;
  /** The configurations of the streams that were created in the lab, by stream name. */
  readonly #made = new Map<string, StreamConfig>();

  constructor(options: CopyRunOptions) {
    this.#options = options;
  }

  /**
   * Creates the stream in the lab.
   *
   * @throws JetlabError `invalid-config`, `stream-exists`, `subject-overlap` …
   */
  async make(origin: StreamDetail, max: number | null): Promise<StreamConfig> {
    const { lab, plan } = this.#options;
    requireWholeObjects(origin, plan, max);
    const config = labConfig(origin.config, lab.status.nodes.length, new Set(this.#made.keys()));
    await createStream(lab.run.account, whileCopied(config)?.config ?? config, await settledMeta(lab));
    this.#made.set(config.name, config);
    return config;
  }

  /**
   * Copies all streams of the plan. When a whole account is copied, a stream's failure is recorded as a problem of that
   * stream. When a single stream is copied, its failure is thrown.
   */
  async copyAll(job: CopyJob, notify: () => void): Promise<void> {
    const { plan, streams, signal } = this.#options;
    let left = plan.most;
    for (const [at, origin] of streams.entries()) {
      const state = job.streams[at];
      if (signal.aborted || state === undefined) return;
      const counts = job.streams.slice(at).map(({ messages }) => messages);
      state.at = 'copying';
      notify();
      try {
        await this.#copy(origin, state, left === null ? null : shareOfFirst(counts, left), notify);
        if (!signal.aborted) state.at = 'done';
      } catch (error) {
        if (signal.aborted || plan.stream !== null) throw error;
        addProblem(state, toErrorData(error, 'copy.start').message);
        state.at = this.#made.has(state.stream) ? 'done' : 'left-out';
      }
      if (left !== null) left -= state.copied;
    }
  }

  async #copy(origin: StreamDetail, state: CopiedStream, max: number | null, notify: () => void): Promise<void> {
    const { lab, plan } = this.#options;
    const config = this.#made.get(state.stream) ?? (await this.make(origin, max));
    const prefix = whileCopied(config)?.prefix ?? null;
    const copying = { ...this.#options, origin, config, prefix, max, state, notify };
    try {
      const consumers = plan.consumers ? await copyConsumers(copying, lab.run.account) : [];
      await copyMessages(copying, (message, seqInLab) => {
        for (const consumer of consumers) noteCopied(consumer, message, seqInLab);
      });
      if (plan.fromStart !== true) await restorePositions(copying, consumers, lab.run.account);
    } finally {
      if (prefix !== null) await updateStream(lab.run.account, config, null, await settledMeta(lab));
    }
  }
}

/**
 * Refuses to copy only a part of an object store's stream, because objects would miss some of their chunks.
 *
 * @throws JetlabError `invalid-config`
 */
function requireWholeObjects({ config, state }: StreamDetail, plan: CopyPlan, max: number | null): void {
  const hasPart = max !== null && max < state.messages && max > 0;
  const hasPaths = plan.masks.some((mask) => mask.startsWith('$'));
  const isPart = hasPart || hasPaths || plan.subject !== null || plan.since !== null || plan.until !== null;
  if (!config.name.startsWith('OBJ_') || !isPart) return;
  const reason = `${config.name} has the chunks of objects, so it can only be copied whole and without masks`;
  throw natsError('invalid-config', { field: 'stream', reason });
}
