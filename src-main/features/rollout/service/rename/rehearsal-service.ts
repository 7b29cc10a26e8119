import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { ConnectionId } from '#basics/nats/connection.ts';
import { subjectIntersection } from '#basics/subject/subject-intersection.ts';
import type { LoadServer } from '#broker/cluster/load/index.ts';
import type { InputOf } from '#features/contracts.ts';
import { streamSubjects } from '#features/design/model/document.ts';
import type { AccountEditor } from '#features/target/service/account-editor.ts';
import type { OpenedTarget, Target } from '#features/target/service/target.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import type { Journal } from '#platform/workspace/journal.ts';
import { rehearsal } from '../../contract/rename.ts';
import { rolloutError } from '../../model/errors.ts';
import { namingOld } from '../../model/rename/context.ts';
import { relayName } from '../../model/rename/relay.ts';
import type { Rehearsal } from '../../model/rename/rename.ts';
import { checkRenaming, type Renaming } from '../../model/rename/renaming.ts';
import { Applier } from '../apply/applier.ts';
import type { StreamSnapshots } from '../apply/kept-assets.ts';
import { readLiveAssets } from '../apply/live-assets.ts';
import { READER, RehearsalRun, type Copy, type RunningRehearsal } from './rehearsal-run.ts';
import { Renamer } from './renamer.ts';

interface RehearsalServiceOptions {
  lab: Target;
  extras: AccountEditor;
  /** Returns the addresses of the lab's client links, to which the rehearsal's clients connect. */
  servers(): LoadServer[];
  /** The entry file of the load process. */
  entry: string;
  journal: Journal;
  open(connectionId: ConnectionId | null): Promise<OpenedTarget>;
}

/** The prefix of the subjects and streams that a rehearsal creates, so that they do not collide with the user's. */
const PREFIX = 'jetlab-rehearsal';
const MAX_COPIES = 8;

/** A stub that takes no snapshots, because a rehearsal changes only its own temporary streams. */
const NO_SNAPSHOTS: StreamSnapshots = {
  undoFor: () => Promise.resolve({ can: 'undo', days: 0, bytes: 0 }),
  takeBefore: () => Promise.resolve(null),
  putBack: () => Promise.resolve(),
  has: () => false,
};

/**
 * Rehearses a subject rename in the lab, on temporary copies of the affected streams and under load. Only one rehearsal
 * runs at a time.
 */
export class RehearsalService {
  readonly served: Served<typeof rehearsal>;
  readonly #options: RehearsalServiceOptions;
  readonly #value = new Cell<Rehearsal>({ at: 'idle' });
  #stop: AbortController | null = null;
  #ended: Promise<void> = Promise.resolve();

  constructor(options: RehearsalServiceOptions) {
    this.#options = options;
    options.lab.beforeStop(() => this.#end());
    this.served = serve(rehearsal, {
      'rehearsal.start': (input) => this.#start(input),
      'rehearsal.value': () => this.#value,
      'rehearsal.stop': () => this.#end(),
    });
  }

  async #end(): Promise<void> {
    this.#stop?.abort();
    await this.#ended;
  }

  /** @throws JetlabError `rename-refused`, `rehearsal-running`, `lab-not-running` */
  async #start({ from, to, site, messages }: InputOf<'rehearsal.start'>): Promise<null> {
    this.#options.lab.requireRunning();
    const problem = checkRenaming({ from, to });
    if (problem !== null) throw rolloutError('rename-refused', { from, to, reasons: [problem] });
    if (this.#stop !== null) throw rolloutError('rehearsal-running', {});
    const stop = new AbortController();
    this.#stop = stop;
    try {
      const patterns = await this.#patternsOf({ from, to }, site ?? null);
      const state: RunningRehearsal = {
        at: 'running',
        from,
        to,
        startedAt: Date.now(),
        endedAt: null,
        wanted: messages ?? 50_000,
        acked: 0,
        lost: null,
        failed: 0,
        repeated: 0,
        phases: [],
        receivers: [],
        error: null,
      };
      this.#notify(state);
      this.#ended = this.#play(state, patterns, stop.signal).finally(() => (this.#stop = null));
      return null;
    } catch (error) {
      this.#stop = null;
      throw error;
    }
  }

  /**
   * Returns the subject patterns to rehearse with: the intersection of each stream's subjects with the pattern that is
   * renamed.
   */
  async #patternsOf(renaming: Renaming, connectionId: ConnectionId | null): Promise<string[]> {
    const origin = await this.#options.open(connectionId);
    try {
      const live = await readLiveAssets(origin.target.run.account, { mappings: [], roles: [] });
      const patterns = namingOld(live, renaming).flatMap((stream) =>
        streamSubjects(stream).flatMap((subject) => subjectIntersection(subject, renaming.from) ?? []),
      );
      // If no stream stores the old name, the rehearsal creates one, because only stored messages can be counted.
      return patterns.length === 0 ? [renaming.from] : patterns.slice(0, MAX_COPIES);
    } finally {
      origin.release();
    }
  }

  async #play(state: RunningRehearsal, patterns: readonly string[], signal: AbortSignal): Promise<void> {
    const { lab, extras, entry } = this.#options;
    const renaming = { from: `${PREFIX}.${state.from}`, to: `${PREFIX}.${state.to}` };
    const applier = new Applier({ target: lab, extras, keeper: NO_SNAPSHOTS, losses: null, log: null, journal: null });
    const renamer = new Renamer({ target: lab, applier, by: 'mapping' });
    const copies = patterns.map((pattern, at): Copy & { pattern: string } => ({
      stream: `JETLAB_REHEARSAL_${at + 1}`,
      pattern: `${PREFIX}.${pattern}`,
      subject: `${PREFIX}.${pattern.replaceAll('*', 'some').replace(/>$/, 'some.thing')}`,
    }));
    const run = new RehearsalRun({
      lab,
      renamer,
      renaming,
      copies,
      entry,
      state,
      signal,
      servers: this.#options.servers(),
      report: () => this.#notify(state, 'measure'),
    });
    using _noted = this.#options.journal.begin({
      notice: `Jetlab stopped during the rehearsal of a rename. Its streams JETLAB_REHEARSAL_… may be left in the lab. To delete them, rehearse the rename of ${state.from} to ${state.to} again.`,
    });
    try {
      await this.#removeCopies(renaming, copies);
      for (const copy of copies) await this.#create(copy, renaming);
      await run.play();
      state.at = 'ended';
    } catch (error) {
      state.at = signal.aborted ? 'stopped' : 'ended';
      if (!signal.aborted) state.error = toErrorData(error, 'rehearsal.start');
    } finally {
      await run.close();
      await this.#removeCopies(renaming, copies).catch(() => undefined);
      state.endedAt = Date.now();
      this.#notify(state);
    }
  }

  async #create({ stream, pattern }: Copy & { pattern: string }, { from }: Renaming): Promise<void> {
    const { lab } = this.#options;
    const context = { request: `the creation of ${stream}`, stream, timeoutMs: 12_000 };
    const num_replicas = Math.min(3, lab.status.nodes.length);
    const config = { name: stream, subjects: [pattern], num_replicas, storage: 'file' };
    await lab.run.account.api.createStream(stream, config, context);
    const consumer = { name: READER, durable_name: READER, ack_policy: 'all', filter_subject: from };
    const body = { stream_name: stream, config: consumer, action: 'create' };
    await lab.run.account.api.createConsumer(stream, READER, body, context);
  }

  /** Removes the copies, including those left by a rehearsal that crashed. */
  async #removeCopies({ from, to }: Renaming, copies: readonly Copy[]): Promise<void> {
    const { extras, lab } = this.#options;
    const { mappings, roles } = extras.present;
    const others = mappings.filter(({ subject }) => subject !== from);
    if (others.length < mappings.length) await extras.write({ mappings: others, roles });
    for (const stream of [relayName({ from, to }), ...copies.map((copy) => copy.stream)]) {
      await lab.run.account.api.deleteStream(stream, { request: stream, stream }).catch(() => undefined);
    }
  }

  #notify(state: RunningRehearsal, when: 'now' | 'measure' = 'now'): void {
    this.#value.set({ ...state, phases: [...state.phases] }, when);
  }
}
