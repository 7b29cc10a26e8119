import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { jetstream } from '@nats-io/jetstream';
import type { NatsConnection } from '@nats-io/transport-node';
import { JetlabError } from '#basics/errors/errors.ts';
import { waitUntil } from '#basics/node/wait/index.ts';
import { connectWithRetry, launchLoad, type LoadHandle, type LoadServer } from '#broker/cluster/load/index.ts';
import { readWhole } from '#features/bucket/service/read-whole.ts';
import { headerValue } from '#features/message/service/message-headers.ts';
import type { Target } from '#features/target/service/target.ts';
import { RENAME_PHASES } from '../../model/rename/phases.ts';
import type { Rehearsal } from '../../model/rename/rename.ts';
import { renamedPart, type Renaming } from '../../model/rename/renaming.ts';
import { Arrivals } from './arrivals.ts';
import type { Renamer } from './renamer.ts';

export type RunningRehearsal = Exclude<Rehearsal, { at: 'idle' }>;

/**
 * A stream that a rehearsal (a trial run of a subject rename) creates in place of a stream that the rename affects.
 * `subject` is a literal subject that the copy stores, with its old name.
 */
export interface Copy {
  stream: string;
  subject: string;
}

export const READER = 'reader';

interface RehearsalOptions {
  lab: Target;
  renamer: Renamer;
  renaming: Renaming;
  copies: readonly Copy[];
  servers: LoadServer[];
  /** The entry file of the load process. */
  entry: string;
  state: RunningRehearsal;
  signal: AbortSignal;
  report(): void;
}

const SIZE = 128;
/** How long a rehearsal publishes its messages, if the machine is fast enough. */
const SECONDS = 25;
const MIN_PER_SECOND = 400;
const MAX_PER_SECOND = 4_000;
const POLL_MS = 50;
const ACK_EVERY = 50;
/** How long a rehearsal waits for the last messages to reach all subscribers and consumers. */
const ARRIVAL_MS = 30_000;
/** The timeout of a phase. On a busy machine the consumer can need a long time to read the older messages. */
const PHASE_MS = 300_000;

interface Run {
  id: string;
  handle: LoadHandle;
  acked: number;
}

/**
 * Renames the copies while clients use them, and counts every message.
 *
 *     publisher of the old name    |=====================================|
 *     subscriber of the old name   |=====================================|
 *     consumer                     |==================================================|
 *     phases                             accept     map        move          end
 *     publisher of the new name                      |================================|
 *     subscriber of the new name                     |================================|
 */
export class RehearsalRun {
  readonly #options: RehearsalOptions;
  readonly #runs: Run[] = [];
  readonly #connections: NatsConnection[] = [];
  readonly #read = new Arrivals();

  constructor(options: RehearsalOptions) {
    this.#options = options;
  }

  async play(): Promise<void> {
    const { renaming, state, copies } = this.#options;
    await Promise.all(copies.map(({ stream }) => this.#consume(stream)));
    const [atOld, leaveOld] = await this.#subscribe(renaming.from);
    const old = this.#publish(copies.map(({ subject }) => subject));
    const phases = [...RENAME_PHASES];
    await this.#acked(0.2);
    await this.#phase(phases.shift());
    await this.#acked(0.4);
    await this.#phase(phases.shift());
    const [atNew] = await this.#subscribe(renaming.to);
    const next = this.#publish(copies.map(({ subject }) => this.#newNameOf(subject)));
    await this.#acked(0.6);
    await this.#phase(phases.shift());
    await this.#acked(0.8);
    const oldEnd = await old.handle.stop();
    await this.#until(() => atOld.count(old.id) >= oldEnd.figures.acked);
    await leaveOld();
    await this.#phase(phases.shift());
    await this.#acked(1);
    const nextEnd = await next.handle.stop();

    const stored = new Arrivals();
    for (const { stream } of copies) {
      const options = { account: () => this.#options.lab.run.account, stream, filter: '>', from: 'all' } as const;
      await readWhole({ ...options, headersOnly: true }, ({ headers }) =>
        stored.add(headerValue(headers, 'Nats-Msg-Id')),
      );
    }
    const runs = [
      { run: old, figures: oldEnd.figures },
      { run: next, figures: nextEnd.figures },
    ];
    const all = runs.reduce((sum, { run }) => sum + stored.count(run.id), 0);
    await this.#until(() => runs.reduce((sum, { run }) => sum + this.#read.count(run.id), 0) >= all);
    state.acked = runs.reduce((sum, { figures }) => sum + figures.acked, 0);
    state.failed = runs.reduce((sum, { figures }) => sum + figures.failed + figures.indeterminate, 0);
    state.repeated = runs.reduce((sum, { figures }) => sum + figures.retries, 0);
    state.lost = runs.reduce((sum, { run, figures }) => sum + Math.max(0, figures.acked - stored.count(run.id)), 0);
    const both = [old, next].map(({ id }) => this.#read.against(stored, id));
    state.receivers = [
      {
        name: 'the consumer',
        expected: both.reduce((sum, item) => sum + item.expected, 0),
        missed: both.reduce((sum, item) => sum + item.missed, 0),
        twice: both.reduce((sum, item) => sum + item.twice, 0),
      },
      { name: 'the subscriber of the old name', ...atOld.against(stored, old.id) },
      { name: 'the subscriber of the new name', ...atNew.against(stored, next.id) },
    ];
  }

  async close(): Promise<void> {
    for (const { handle } of this.#runs) handle.kill();
    await Promise.allSettled(this.#connections.map((connection) => connection.close()));
  }

  async #phase(phase: (typeof RENAME_PHASES)[number] | undefined): Promise<void> {
    if (phase === undefined) return;
    const { renamer, renaming, state, report: tell } = this.#options;
    // Wait while the consumer still reads messages with old names, or a server is still closing the connection of an
    // old client.
    if (phase === 'move' || phase === 'end')
      await this.#until(async () => (await renamer.plan(renaming)).waits.length === 0, PHASE_MS);
    const startedAt = Date.now();
    const acked = this.#sum;
    const report = await renamer.apply(renaming, phase, { by: 'supervisor', anyway: false });
    const failure = report.steps.find(({ error }) => error !== null)?.error;
    if (failure) throw JetlabError.fromData(failure as Parameters<typeof JetlabError.fromData>[0]);
    state.phases.push({ phase, at: startedAt, acked, tookMs: Date.now() - startedAt });
    tell();
  }

  #publish(subjects: string[]): Run {
    const { servers, entry, state, report } = this.#options;
    const id = `rehearsal-${randomUUID().slice(0, 8)}`;
    const rate = Math.min(MAX_PER_SECOND, Math.max(MIN_PER_SECOND, Math.ceil(state.wanted / SECONDS)));
    const run: Run = {
      id,
      acked: 0,
      handle: launchLoad({
        entry,
        servers,
        runId: id,
        login: this.#options.lab.run.logins.account,
        plan: { stream: this.#options.copies[0]?.stream ?? '', subjects, rate, size: SIZE },
        onStatus: ({ acked }) => {
          run.acked = acked;
          state.acked = this.#sum;
          report();
        },
        onGap: () => undefined,
        onEnd: ({ figures }) => (run.acked = figures.acked),
      }),
    };
    this.#runs.push(run);
    return run;
  }

  async #subscribe(subject: string): Promise<[Arrivals, () => Promise<void>]> {
    const connection = await this.#connect('subscriber');
    const arrivals = new Arrivals();
    connection.subscribe(subject, { callback: (_, { headers }) => arrivals.add(headers?.get('Nats-Msg-Id')) });
    await connection.flush();
    return [arrivals, () => connection.close()];
  }

  async #consume(stream: string): Promise<void> {
    const connection = await this.#connect('consumer');
    const consumer = await jetstream(connection).consumers.get(stream, READER);
    await consumer.consume({
      max_messages: 1_000,
      callback: (message) => {
        this.#read.add(message.headers?.get('Nats-Msg-Id'));
        // Ack only some messages, because with `ack_policy: all` an ack also acknowledges all earlier messages.
        if (message.info.pending === 0 || message.info.deliverySequence % ACK_EVERY === 0) message.ack();
      },
    });
  }

  async #connect(what: string): Promise<NatsConnection> {
    const urls = this.#options.servers.map(({ url }) => url);
    const connection = await connectWithRetry(`jetlab-rehearsal-${what}`, urls, this.#options.lab.run.logins.account);
    this.#connections.push(connection);
    return connection;
  }

  #newNameOf(subject: string): string {
    return renamedPart(subject, this.#options.renaming) ?? subject;
  }

  get #sum(): number {
    return this.#runs.reduce((sum, { acked }) => sum + acked, 0);
  }

  /** Waits until the given fraction of the wanted messages has been acked. */
  async #acked(share: number): Promise<void> {
    const { signal, state } = this.#options;
    while (this.#sum < state.wanted * share) await delay(POLL_MS, undefined, { signal });
  }

  /** Polls until the condition holds or the time is up. Messages that have not arrived by then count as missed. */
  async #until(isTrue: () => boolean | Promise<boolean>, withinMs = ARRIVAL_MS): Promise<void> {
    const { signal } = this.#options;
    if (!(await waitUntil(isTrue, { timeoutMs: withinMs, everyMs: POLL_MS, signal }))) signal.throwIfAborted();
  }
}
