import { setTimeout as delay } from 'node:timers/promises';
import { jetstream } from '@nats-io/jetstream';
import type { NatsConnection } from '@nats-io/transport-node';
import type { JetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { waitUntil } from '#basics/node/wait/index.ts';
import { launchMember, type Member, type Taken } from '#broker/cluster/fault-client/index.ts';
import { connectWithRetry } from '#broker/cluster/load/index.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import { consumerName } from '../../model/document.ts';
import { designError } from '../../model/errors.ts';
import { memberName } from '../../model/partition/format.ts';
import { OrderLedger } from '../../model/partition/order-ledger.ts';
import { PRIORITY_GROUP, priorityOf } from '../../model/partition/priority.ts';
import { TRIAL_LIMITS, type PartitionTrial, type TrialInput } from '../../model/partition/trial.ts';
import { TRIAL_SUBJECT, type TrialAssets } from './trial-assets.ts';

interface TrialRunOptions {
  input: TrialInput;
  assets: TrialAssets;
  /** How the workers connect: the URLs of the lab's client links, and the login. */
  endpoint: { urls: string[]; login: Login };
  /** The entry file of a worker's process. */
  entry: string;
  report(when: 'now' | 'measure'): void;
}

interface Seat {
  state: PartitionTrial['members'][number]['state'];
  done: number;
  process: Member | null;
  /**
   * Kills this worker when it receives its next message; `null` unless the user has requested a kill that is still
   * pending.
   */
  onTaken: ((message: Taken) => void) | null;
}

const WORK_MS = 20;
/**
 * The minimum pause between two messages with the same partition key. With many keys per partition, the publishers
 * pause longer, so that a partition is busy at most a quarter of the time.
 */
const PAUSE_MS = 500;
const KILL_WITHIN_MS = 2_000;
const START_MS = 60_000;
/**
 * At the end of a trial, the longest wait for the workers to process one more of the remaining messages. It is long
 * enough for a leader election followed by the ack wait.
 */
const REST_MS = 20_000;
const POLL_MS = 50;

/**
 * One trial of partitions.
 *
 *     one publisher for each key ─► partition() ─► one consumer for each partition ─► members ─► ledger
 *
 * A publisher numbers its messages, and sends the next only after the ack.
 */
export class TrialRun {
  /** Resolves when the trial has ended and its cleanup of the lab is over. Never rejects. */
  readonly ended: Promise<void>;
  readonly #options: TrialRunOptions;
  readonly #ledger: OrderLedger;
  readonly #seats: Seat[];
  readonly #holders: (number | null)[];
  readonly #kills: PartitionTrial['kills'] = [];
  readonly #startedAt = Date.now();
  readonly #finish = Promise.withResolvers<void>();
  #at: PartitionTrial['at'] = 'starting';
  #isWanted = true;
  #waitsForRest = true;
  #doneAt = 0;
  #error: PartitionTrial['error'] = null;

  constructor(options: TrialRunOptions) {
    const { keys, members, partitions } = options.input;
    this.#options = options;
    this.#ledger = new OrderLedger(keys);
    this.#seats = Array.from({ length: members }, () => ({ state: 'starting', done: 0, process: null, onTaken: null }));
    this.#holders = Array.from({ length: partitions }, () => null);
    this.ended = this.#play();
  }

  get value(): PartitionTrial {
    const { way, maxAckPending } = this.#options.input;
    const { keys, first, verdict } = this.#ledger;
    return {
      way,
      maxAckPending,
      keys,
      first,
      at: this.#at,
      startedAt: this.#startedAt,
      error: this.#error,
      members: this.#seats.map(({ state, done }) => ({ state, done })),
      partitions: this.#holders.map((holder, partition) => {
        const own = keys.filter((key) => key.partition === partition);
        const done = own.reduce((sum, key) => sum + key.done, 0);
        return { holder, done, waiting: own.reduce((sum, key) => sum + key.published, 0) - done };
      }),
      kills: structuredClone(this.#kills),
      verdict: this.#at === 'ended' || verdict === 'broken' ? verdict : null,
    };
  }

  /**
   * Ends the trial.
   *
   * @param rest `await` lets the workers process the remaining messages; `leave` does not, because the lab is stopping
   */
  finish(rest: 'await' | 'leave'): Promise<void> {
    this.#isWanted = false;
    if (rest === 'leave') this.#waitsForRest = false;
    this.#finish.resolve();
    return this.ended;
  }

  /** @throws JetlabError `trial-refused` */
  async kill(member: number): Promise<void> {
    const seat = this.#seat(member, 'up');
    if (seat.onTaken !== null) return;
    const killed = Promise.withResolvers<void>();
    // Kill the worker synchronously, not after an `await`. Otherwise the worker's report that it has finished the
    // message could be handled before the kill.
    const kill = (message: Taken | null): void => {
      clearTimeout(idle);
      seat.onTaken = null;
      killed.resolve(seat.process?.kill());
      if (seat.state !== 'up') return;
      seat.state = 'dead';
      this.#kills.push({ member, at: Date.now(), held: message && { ...numbered(message), doneAfterMs: null } });
      this.#options.report('now');
    };
    const idle = setTimeout(() => kill(null), KILL_WITHIN_MS);
    seat.onTaken = kill;
    await killed.promise;
  }

  /** @throws JetlabError `trial-refused` */
  revive(member: number): void {
    this.#launch(this.#seat(member, 'dead'), member);
    this.#options.report('now');
  }

  async #play(): Promise<void> {
    const { assets, input, endpoint, report } = this.#options;
    const limit = setTimeout(() => void this.finish('await'), TRIAL_LIMITS.minutes * 60_000);
    let connection: NatsConnection | null = null;
    try {
      await assets.create();
      this.#seats.forEach((seat, member) => this.#launch(seat, member));
      await this.#awaitMembers();
      if (!this.#isWanted) return;
      const publisher = (connection = await connectWithRetry('jetlab-trial-publisher', endpoint.urls, endpoint.login));
      this.#at = 'running';
      report('now');
      const publishers = input.keys.map((key, at) => this.#publish(publisher, key, at / input.keys.length));
      await this.#finish.promise;
      this.#at = 'finishing';
      report('now');
      await Promise.all(publishers);
      await this.#awaitRest();
    } catch (error) {
      this.#error ??= toErrorData(error, 'partition.start');
    } finally {
      clearTimeout(limit);
      this.#at = 'finishing';
      await Promise.allSettled([connection?.close(), ...this.#seats.map((seat) => seat.process?.kill())]);
      for (const seat of this.#seats) if (seat.state !== 'dead') seat.state = 'ended';
      await assets.remove().catch((error: unknown) => (this.#error ??= toErrorData(error, 'partition.finish')));
      this.#at = 'ended';
      report('now');
    }
  }

  #launch(seat: Seat, member: number): void {
    const { assets, entry, endpoint, input, report } = this.#options;
    const consumers = assets.plan.consumers.map((consumer, partition) => ({
      name: consumerName(consumer),
      priority: priorityOf(partition, member, input.members),
    }));
    const name = `jetlab-trial-${memberName(member)}`;
    const plan = { name, stream: assets.plan.stream.name, group: PRIORITY_GROUP, consumers, workMs: WORK_MS };
    seat.state = 'starting';
    seat.process = launchMember(entry, endpoint, plan, {
      ready: () => {
        seat.state = 'up';
        report('now');
      },
      took: (message) => {
        this.#holders[message.consumer] = member;
        seat.onTaken?.(message);
      },
      done: (message) => this.#done(seat, member, message),
      failed: (why) => {
        seat.state = 'dead';
        this.#error ??= toErrorData(refused(`${memberName(member)} could not go on: ${why}`), 'partition.start');
        void this.finish('await');
      },
    });
  }

  #done(seat: Seat, member: number, message: Taken): void {
    const { key, number } = numbered(message);
    seat.done += 1;
    this.#doneAt = performance.now();
    this.#ledger.finished({ key, number, member, partition: message.consumer, sequence: message.sequence });
    for (const { held, at } of this.#kills) {
      if (held?.key === key && held.number === number) held.doneAfterMs ??= Date.now() - at;
    }
    this.#options.report('measure');
  }

  /**
   * Publishes the numbered messages of one key.
   *
   * @param offset the initial delay as a fraction of one pause, so that the keys do not all send at once
   */
  async #publish(connection: NatsConnection, key: string, offset: number): Promise<void> {
    const { keys, partitions } = this.#options.input;
    const pauseMs = Math.max(PAUSE_MS, (4 * WORK_MS * keys.length) / partitions);
    const client = jetstream(connection, { timeout: 2_000 });
    await delay(offset * pauseMs);
    for (let number = 1; this.#isWanted; await delay(pauseMs)) {
      // Without an ack the same message is sent again. Its id keeps it from being stored twice.
      const text = `${number} ${key}`;
      const ack = await client.publish(`${TRIAL_SUBJECT}.${key}`, text, { msgID: text }).catch(() => null);
      if (ack === null) continue;
      this.#ledger.published(key, number);
      number += 1;
      this.#options.report('measure');
    }
  }

  async #awaitMembers(): Promise<void> {
    const isOver = () => !this.#isWanted || this.#seats.every(({ state }) => state === 'up');
    if (!(await waitUntil(isOver, { timeoutMs: START_MS, everyMs: POLL_MS })))
      throw refused(`The workers did not connect within ${START_MS / 1_000} s`);
  }

  async #awaitRest(): Promise<void> {
    this.#doneAt = performance.now();
    const canGoOn = () =>
      this.#seats.some(({ state }) => state !== 'dead') && performance.now() < this.#doneAt + REST_MS;
    while (this.#waitsForRest && !this.#ledger.isWhole && canGoOn()) await delay(POLL_MS);
  }

  #seat(member: number, state: 'up' | 'dead'): Seat {
    const seat = this.#seats[member];
    if (this.#at !== 'running') throw refused('No trial is running');
    if (seat?.state !== state) throw refused(`The trial has no worker ${memberName(member)} that is ${state}`);
    return seat;
  }
}

/** Parses the payload of a trial message, which is `<number> <key>`. */
function numbered({ text }: Taken): { key: string; number: number } {
  const [number = '', key = ''] = text.split(' ');
  return { key, number: Number(number) };
}

function refused(reason: string): JetlabError {
  return designError('trial-refused', { reason });
}
