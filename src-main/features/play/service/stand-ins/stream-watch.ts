import { setTimeout as delay } from 'node:timers/promises';
import type { ConsumerInfo, StreamInfo } from '@nats-io/jetstream';
import { MsgHdrsImpl } from '@nats-io/nats-core';
import { pollUntil } from '#basics/node/wait/index.ts';
import type { JetStreamApi } from '#broker/cluster/jetstream/api.ts';
import type { Ledger } from '../../model/ledger/ledger.ts';
import type { StreamLedger, StreamReading } from '../../model/ledger/stream-ledger.ts';
import { isLimit } from '../../model/plan.ts';
import type { PlayedStream } from '../../model/status.ts';
import { ApiRefusal } from '../play-api.ts';
import { idOf, sourceOf } from './identify.ts';

const AUDIT_EVERY_MS = 500;
/**
 * How long to wait for acks and deliveries in transit before reading a stored message to learn its id. Acks and
 * deliveries reveal the ids of most messages, which saves reads.
 */
const AWAIT_ACKS_MS = 300;
const MAX_READS_PER_AUDIT = 2_000;
const READS_AT_ONCE = 100;
/**
 * If a stream has this many deleted messages or more, the list of their sequences is not requested, because it would
 * not fit into one response.
 */
const MAX_DELETED = 100_000;
/**
 * How long a mirror or source may go without contact to its origin before its reported lag is no longer trusted. The
 * origin sends a heartbeat each second.
 */
const MAX_SILENCE_NS = 1.5e9;
const NO_MESSAGE = 10037;

/** Polls one stream and its consumers, and uses their state to decide which waiting messages are lost. */
export class StreamWatch {
  everyMs = 250;
  /**
   * The time of the last complete poll: one that got the state of the stream and of all its consumers, and identified
   * each stored message.
   */
  auditedAt = -Infinity;
  readonly #tracked: StreamLedger;
  readonly #ledger: Ledger;
  readonly #api: JetStreamApi;
  #info: StreamInfo | null = null;
  #nodes: string[] = [];
  readonly #consumers = new Map<string, ConsumerInfo | null>();
  #auditStartedAt = -Infinity;
  #isAuditing = false;

  /** Polls until the ledger no longer has the stream. */
  constructor(tracked: StreamLedger, ledger: Ledger, api: JetStreamApi) {
    this.#tracked = tracked;
    this.#ledger = ledger;
    this.#api = api;
    void this.#run();
  }

  get figures(): Omit<PlayedStream, 'lastGap'> {
    const { name, kind, config, maxBytes } = this.#tracked.stream;
    const { state, cluster } = this.#info ?? {};
    const fills = (['max_bytes', 'max_msgs'] as const).flatMap((of) => {
      const limit = of === 'max_bytes' ? maxBytes : config[of];
      return state && isLimit(limit)
        ? [{ of, limit, share: (of === 'max_bytes' ? state.bytes : state.messages) / limit }]
        : [];
    });
    const keys = kind === 'KV bucket' ? (state?.num_subjects ?? 0) : Object.keys(state?.subjects ?? {}).length;
    const isCurrent = (node: string) =>
      node === cluster?.leader || cluster?.replicas?.find((peer) => peer.name === node)?.current;
    return {
      name,
      messages: state?.messages ?? null,
      bytes: state?.bytes ?? null,
      fill: fills.toSorted((a, b) => b.share - a.share)[0] ?? null,
      keys: state && kind !== 'stream' ? keys : null,
      revision: state && kind !== 'stream' ? state.last_seq : null,
      leader: cluster?.leader ?? null,
      replicas: this.#nodes.map((node) => ({
        node,
        state: !state ? 'unknown' : isCurrent(node) ? 'current' : 'behind',
      })),
      consumers: this.#tracked.lines.flatMap(({ line: { consumer } }) => {
        if (consumer === null || consumer.isWatch) return [];
        const info = this.#consumers.get(consumer.name);
        return {
          name: consumer.name,
          pending: info?.num_pending ?? null,
          waitingForAck: info?.num_ack_pending ?? null,
          redelivered: info?.num_redelivered ?? null,
        };
      }),
    };
  }

  backlogOf(consumer: string): number | null {
    const info = this.#consumers.get(consumer);
    return info ? info.num_pending + info.num_ack_pending : null;
  }

  async #run(): Promise<void> {
    while (this.#ledger.streams.get(this.#tracked.stream.name) === this.#tracked) {
      await Promise.all([this.#poll(), delay(this.everyMs)]);
    }
  }

  async #poll(): Promise<void> {
    const tracked = this.#tracked;
    const { name, kind } = tracked.stream;
    const askedAt = performance.now();
    const { lastSeq, generation } = tracked;
    const isAudit = !this.#isAuditing && askedAt - this.#auditStartedAt >= AUDIT_EVERY_MS;
    const options = {
      ...(isAudit && (this.#info?.state.num_deleted ?? 0) < MAX_DELETED && { deleted_details: true }),
      ...(kind === 'object bucket' && { subjects_filter: '$O.*.M.>' }),
    };
    const names = tracked.lines.flatMap(({ line }) => line.consumer?.name ?? []);
    // Query the consumers before the stream. If a consumer has skipped a message that a limit removed, the stream's
    // state then already shows the removal.
    const consumers = await Promise.all(names.map((consumer) => ofLeader(this.#api.consumerInfo(name, consumer))));
    const info = await ofLeader(this.#api.streamInfo(name, undefined, options));
    for (const [at, consumer] of names.entries()) this.#consumers.set(consumer, consumers[at] ?? null);
    this.#info = info;
    if (info === null) return;
    const { state, cluster } = info;
    this.#nodes = [cluster?.leader ?? [], ...(cluster?.replicas ?? []).map((peer) => peer.name)].flat().toSorted();
    if (tracked.generation !== generation) return;
    if (state.last_seq < lastSeq) return tracked.restart(performance.now());
    tracked.noteFill(state);
    if (!isAudit) return;
    const doneUpTo = new Map(
      consumers.flatMap((consumer) => {
        if (consumer === null) return [];
        const { delivered, ack_floor: floor, num_ack_pending: unacked } = consumer;
        return [[consumer.name, (unacked === 0 ? delivered : floor).stream_seq] as const];
      }),
    );
    const deleted = new Set(state.deleted);
    const reading = { askedAt, firstSeq: state.first_seq, lastSeq: state.last_seq, deleted, doneUpTo };
    this.#auditStartedAt = askedAt;
    this.#isAuditing = true;
    void this.#audit(reading, info, !consumers.includes(null)).finally(() => (this.#isAuditing = false));
  }

  async #audit(reading: StreamReading, { mirror, sources }: StreamInfo, isComplete: boolean): Promise<void> {
    const tracked = this.#tracked;
    const { generation } = tracked;
    const unknown = await pollUntil(
      () => (tracked.generation === generation ? tracked.unidentified(reading, MAX_READS_PER_AUDIT) : []),
      ({ length }) => length === 0,
      { timeoutMs: AWAIT_ACKS_MS, everyMs: 50 },
    );
    for (let at = 0; at < unknown.length; at += READS_AT_ONCE) {
      const read = await Promise.all(unknown.slice(at, at + READS_AT_ONCE).map((seq) => this.#identify(seq)));
      if (read.includes(false)) break;
    }
    if (tracked.generation !== generation) return;
    tracked.unidentified(reading, 1);
    const origins = [mirror ?? [], sources ?? []].flat();
    if (origins.every(({ lag, active, error }) => lag === 0 && !error && active >= 0 && active < MAX_SILENCE_NS)) {
      // This stream has caught up with the streams that it copies from. If one of those is itself a mirror or has
      // sources, it may still lag, so its own `copiedAt` limits this stream's.
      const upstream = tracked.stream.origins.flatMap(({ name }) => this.#ledger.streams.get(name) ?? []);
      const times = upstream.map(({ stream, copiedAt }) => (stream.origins.length > 0 ? copiedAt : Infinity));
      tracked.copiedAt = Math.min(tracked.indexedAt, ...times) - MAX_SILENCE_NS / 1e6;
    }
    tracked.audit(reading);
    if (isComplete && tracked.indexedAt === reading.askedAt) this.auditedAt = reading.askedAt;
  }

  /** Reads one message to learn its id. Returns whether the stream has answered. */
  async #identify(seq: number): Promise<boolean> {
    const tracked = this.#tracked;
    const { generation } = tracked;
    try {
      const { message } = await this.#api.getMessage(tracked.stream.name, { seq });
      if (tracked.generation !== generation || message === undefined) return false;
      const headers = message.hdrs ? MsgHdrsImpl.decode(Buffer.from(message.hdrs, 'base64')) : undefined;
      const id = idOf(this.#ledger, headers);
      if (id === null) tracked.markForeign(seq);
      else this.#ledger.stored(tracked.stream.name, seq, id, message.subject, performance.now(), sourceOf(headers));
      return true;
    } catch (error) {
      const isGone = error instanceof ApiRefusal && error.code === NO_MESSAGE;
      if (isGone && tracked.generation === generation) tracked.markGone(seq);
      return isGone;
    }
  }
}

/**
 * Returns the response only if it came from a leader, and otherwise `null`. A replica without a leader responds too,
 * but its state may be stale.
 */
async function ofLeader<Info extends StreamInfo | ConsumerInfo>(answer: Promise<Info>): Promise<Info | null> {
  const info = await answer.catch(() => null);
  const hasState = info !== null && ('state' in info || 'delivered' in info);
  return hasState && (!info.cluster?.name || info.cluster.leader) ? info : null;
}
