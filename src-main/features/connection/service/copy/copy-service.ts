import { randomUUID } from 'node:crypto';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { PublishService } from '#features/message/service/publish/publish-service.ts';
import { readStream } from '#features/stream/service/read-stream.ts';
import { streamDetail } from '#features/stream/service/stream-info.ts';
import { findStreams } from '#features/target/service/find-streams.ts';
import type { Target } from '#features/target/service/target.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve } from '#platform/rpc/serve.ts';
import type { Journal } from '#platform/workspace/journal.ts';
import { copy as copyPart } from '../../contract/copy.ts';
import type { CopiedStream, CopyJob, CopyPlan } from '../../model/copy.ts';
import type { RemoteTargets } from '../remote-targets.ts';
import { CopyRun } from './copy-run.ts';
import { maskOf } from './mask.ts';
import { originsFirst } from './order.ts';

const MAX_JOBS = 10;
const ACK_TIMEOUT_MS = 10_000;

interface CopyOptions {
  lab: Target;
  publish: PublishService;
  remotes: RemoteTargets;
  journal: Journal;
}

/**
 * Copies one stream or a whole account from remote servers into the lab, with configuration, consumers and messages.
 */
export class CopyService {
  readonly served;
  readonly #options: CopyOptions;
  readonly #list = new Cell<CopyJob[]>([]);
  #jobs: { job: CopyJob; stop: AbortController }[] = [];

  constructor(options: CopyOptions) {
    this.#options = options;
    options.lab.beforeStop(() => this.#jobs.forEach(({ stop }) => stop.abort()));
    this.served = serve(copyPart, {
      'copy.start': (plan) => this.#start(plan),
      'copy.jobs': () => this.#list,
      'copy.cancel': ({ id }) => this.#jobs.find(({ job }) => job.id === id)?.stop.abort(),
    });
  }

  async #start(plan: CopyPlan): Promise<{ id: string }> {
    const { lab, publish, remotes, journal } = this.#options;
    const mask = maskOf(plan.masks);
    lab.requireRunning();
    const target = remotes.targetOf(plan.from);
    const release = target.hold();
    const entry = journal.begin({ notice: formatInterrupted(plan) });
    const end = (): void => {
      entry[Symbol.dispose]();
      release();
    };
    try {
      await target.ready();
      const source = target.run.account;
      const to = await publish.to({ how: 'jetstream', timeoutMs: ACK_TIMEOUT_MS });
      const found = plan.stream === null ? await findStreams(source) : null;
      const streams = originsFirst(found?.infos.map(streamDetail) ?? [await readStream(source, plan.stream ?? '')]);
      const stop = new AbortController();
      const run = new CopyRun({ plan, mask, source, lab, to, streams, signal: stop.signal });
      // If only one stream is copied, create it before the job starts, so that a refusal by the lab fails this request
      // at once.
      if (found === null) for (const stream of streams) await run.make(stream, plan.most);
      const job: CopyJob = {
        id: randomUUID(),
        from: plan.from,
        at: 'running',
        startedAt: Date.now(),
        endedAt: null,
        error: found?.problem ?? null,
        streams: [
          ...streams.map(({ config, state: { messages } }) => ({ ...waiting(config.name), messages })),
          ...(found?.missing ?? []).map(silent),
        ],
      };
      this.#jobs = [{ job, stop }, ...this.#jobs].slice(0, MAX_JOBS);
      void this.#play(job, run, stop.signal).finally(end);
      return { id: job.id };
    } catch (error) {
      end();
      throw error;
    }
  }

  async #play(job: CopyJob, run: CopyRun, signal: AbortSignal): Promise<void> {
    try {
      await run.copyAll(job, () => this.#notify('measure'));
      job.at = signal.aborted ? 'cancelled' : 'done';
    } catch (error) {
      job.at = signal.aborted ? 'cancelled' : 'failed';
      if (!signal.aborted) job.error = toErrorData(error, 'copy.start');
    }
    job.endedAt = Date.now();
    this.#notify('now');
  }

  /** Publishes the list of jobs. Jobs are mutated in place, so subscribers get copies. */
  #notify(when: 'now' | 'measure'): void {
    const copyOf = ({ job }: { job: CopyJob }) => ({ ...job, streams: job.streams.map((stream) => ({ ...stream })) });
    this.#list.set(this.#jobs.map(copyOf), when);
  }
}

function formatInterrupted({ stream }: CopyPlan): string {
  return stream === null
    ? 'Jetlab stopped while it copied the streams of a connection into the lab. Streams may be missing, and the newest may be incomplete. Delete the copies, then copy again.'
    : `Jetlab stopped while it copied ${stream} into the lab. The copy may lack messages and consumers. Delete it in the lab, then copy again.`;
}

function waiting(stream: string): CopiedStream {
  return { stream, at: 'waiting', messages: 0, copied: 0, bytes: 0, left: {}, consumers: 0, problems: [] };
}

function silent(stream: string): CopiedStream {
  return { ...waiting(stream), at: 'left-out', problems: ['Its servers do not answer, so nobody knows what it has.'] };
}
