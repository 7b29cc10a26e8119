import type { NatsConnection } from '@nats-io/transport-node';
import { isAckSubject } from '#basics/nats/ack-subject.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { OutputOf } from '#features/contracts.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { messageError } from '../../model/errors.ts';
import type { LiveFilter, LiveRow, LiveSource, LiveSourceState, LiveStatus } from '../../model/live.ts';
import type { SchemaRegistry } from '../payload/schema/schema-registry.ts';
import { MAX_RESPONSE_BYTES } from '../whole-messages.ts';
import { Exchanges } from './exchanges.ts';
import { FilteredView } from './filtered-view.ts';
import { openSource, type LiveServers, type OpenSource, type SourceMessage } from './live-source.ts';
import { MessageRing, type RingBounds } from './message-ring.ts';
import { payloadHead } from './payload-head.ts';
import { SubjectRates } from './subject-rates.ts';

export const LIVE_BOUNDS: RingBounds = { messages: 200_000, bytes: 128 * 1024 * 1024 };
const TICK_MS = 1_000;
const NOTIFY_MS = 250;
const MAX_OUTAGES = 50;

interface Source extends LiveSourceState {
  open: OpenSource;
  before: number;
}

export interface SessionParts {
  id: string;
  connect(account: 'lab' | 'system'): Promise<NatsConnection>;
  account: LiveServers['account'];
  nodeOf(connection: NatsConnection): NodeName | null;
  bounds?: RingBounds;
  onWatched(isWatched: boolean): void;
}

/**
 * A live view of the messages from several sources. It keeps the newest messages in a ring buffer, from which windows
 * request filtered rows. It also measures the rate of each subject, pairs requests with their replies, and publishes
 * its status four times a second.
 *
 * Every message of a source counts in `received`, and in exactly one of `kept`, `skipped.ring`, `skipped.paused` and
 * `skipped.cleared`.
 */
export class LiveSession {
  readonly id: string;
  readonly status: Cell<LiveStatus>;
  readonly #parts: SessionParts;
  readonly #ring: MessageRing;
  readonly #view: FilteredView;
  readonly #rates = new SubjectRates(Date.now());
  readonly #exchanges = new Exchanges();
  readonly #sources: Source[] = [];
  readonly #connections = new Map<'lab' | 'system', Promise<NatsConnection>>();
  readonly #skipped = { ring: 0, paused: 0, cleared: 0 };
  readonly #outages: LiveStatus['outages'] = [];
  readonly #timers: NodeJS.Timeout[];
  #replies: OpenSource | null = null;
  #node: NodeName | null = null;
  #isPaused = false;
  #received = 0;
  #nextKey = 1;
  #isOver = false;

  constructor(parts: SessionParts) {
    this.id = parts.id;
    this.#parts = parts;
    this.#ring = new MessageRing(parts.bounds ?? LIVE_BOUNDS);
    this.#view = new FilteredView(this.#ring);
    this.status = new Cell(this.#now(), { onWatched: (isWatched) => parts.onWatched(isWatched) });
    this.#timers = [setInterval(() => this.#tick(), TICK_MS), setInterval(() => this.#notify(), NOTIFY_MS)];
  }

  async addSource(spec: LiveSource): Promise<void> {
    const connection = await this.#connection(spec.kind === 'system' ? 'system' : 'lab');
    if (this.#isOver) return;
    const members = spec.kind === 'core' ? (spec.queue?.members ?? 1) : 1;
    const source: Source = {
      key: this.#nextKey++,
      source: spec,
      received: 0,
      perSecond: 0,
      members: Array.from({ length: members }, () => 0),
      problem: null,
      before: 0,
      open: { stop: () => undefined },
    };
    this.#sources.push(source);
    source.open = openSource(
      { connection, account: this.#parts.account },
      spec,
      (message) => this.#take(source, message),
      (problem) => {
        source.problem = problem;
      },
    );
    // Flush, so that the server has the subscription when this returns, and the session gets all later messages.
    await connection.flush().catch(() => undefined);
    this.#notify();
  }

  removeSource(key: number): void {
    const at = this.#sources.findIndex((source) => source.key === key);
    const [source] = at < 0 ? [] : this.#sources.splice(at, 1);
    source?.open.stop();
    this.#notify();
  }

  setFilter(filter: LiveFilter): void {
    this.#view.setFilter(filter);
    this.#notify();
  }

  pause(isPaused: boolean): void {
    this.#isPaused = isPaused;
    this.#notify();
  }

  clear(): void {
    this.#skipped.cleared += this.#ring.clear();
    this.#view.cleared();
    this.#notify();
  }

  /**
   * Turns the subscription to `_INBOX.>` on or off. That subscription only pairs replies with requests. It is not one
   * of the session's sources, so its messages do not count in `received`.
   */
  async watchReplies(isOn: boolean): Promise<void> {
    this.#replies?.stop();
    this.#replies = null;
    if (isOn) {
      const connection = await this.#connection('lab');
      this.#replies = openSource(
        { connection, account: this.#parts.account },
        { kind: 'core', subject: '_INBOX.>', queue: null },
        ({ subject, payload, error }) => this.#exchanges.answered({ at: Date.now(), subject, payload, error }),
        () => undefined,
      );
      await connection.flush().catch(() => undefined);
    }
    this.#notify();
  }

  rows(from: number | 'end', count: number, schemas: SchemaRegistry): OutputOf<'live.rows'> {
    const { first, end } = this.#view;
    const start = Math.max(first, from === 'end' ? end - count : from);
    const rows: LiveRow[] = [];
    for (let index = start; index < Math.min(end, start + count); index++) {
      const row = this.#row(index);
      const payload = this.#ring.at(this.#view.ordinalOf(index) ?? -1)?.payload;
      if (row !== null) rows.push({ ...row, ...(payload && schemas.misfitOf(row.subject, payload)) });
    }
    return { first, end, rows };
  }

  /** Returns the complete message of the row with this index. @throws JetlabError `live-message-gone` */
  message(index: number): OutputOf<'live.message'> {
    const ordinal = this.#view.ordinalOf(index);
    const message = ordinal === null ? null : this.#ring.at(ordinal);
    const row = this.#row(index);
    if (message === null || row === null) throw messageError('live-message-gone', {});
    return {
      row,
      headers: message.headers.map(([name, value]): [string, string] => [name, value]),
      payload: Buffer.from(message.payload).toString('base64'),
    };
  }

  messages(from: number, count: number, schemas: SchemaRegistry): OutputOf<'live.messages'> {
    const { first, end, rows } = this.rows(from, count, schemas);
    const messages: OutputOf<'live.message'>[] = [];
    let bytes = 0;
    for (const row of rows) {
      const message = { ...this.message(row.index), row };
      bytes += row.size + message.headers.flat().join('').length;
      if (bytes > MAX_RESPONSE_BYTES && messages.length > 0) break;
      messages.push(message);
    }
    return { first, end, messages };
  }

  exchanges(count: number): OutputOf<'live.exchanges'> {
    return this.#exchanges.newest(count);
  }

  async close(): Promise<void> {
    this.#isOver = true;
    for (const timer of this.#timers) clearInterval(timer);
    this.#view.close();
    this.#replies?.stop();
    for (const { open } of this.#sources) open.stop();
    await Promise.allSettled([...this.#connections.values()].map(async (connecting) => (await connecting).close()));
  }

  #take(source: Source, message: SourceMessage): void {
    if (this.#isOver) return;
    const { payload, member, seq } = message;
    const subject = this.#rates.count(message.subject, payload.length);
    const n = ++this.#received;
    const at = Date.now();
    const reply = message.reply === '' || isAckSubject(message.reply) ? null : message.reply;
    source.received++;
    source.members[member] = (source.members[member] ?? 0) + 1;
    if (reply !== null && this.#replies !== null) this.#exchanges.asked({ n, at, subject, payload }, reply);
    if (this.#isPaused && !this.#ring.hasCapacityFor(payload.length)) {
      this.#skipped.paused++;
      return;
    }
    const { headers } = message;
    this.#skipped.ring += this.#ring.push({ n, at, source: source.key, member, subject, reply, headers, payload, seq });
    this.#view.pushed();
  }

  #row(index: number): LiveRow | null {
    const ordinal = this.#view.ordinalOf(index);
    const message = ordinal === null ? null : this.#ring.at(ordinal);
    if (ordinal === null || message === null) return null;
    const before = this.#ring.at(ordinal - 1);
    return {
      index,
      n: message.n,
      at: message.at,
      source: message.source,
      member: message.member,
      subject: message.subject,
      reply: message.reply,
      size: message.payload.length,
      headers: message.headers.length,
      seq: message.seq === 0 ? null : message.seq,
      head: payloadHead(message.payload),
      skippedBefore: before === null ? 0 : message.n - before.n - 1,
    };
  }

  #connection(account: 'lab' | 'system'): Promise<NatsConnection> {
    const known = this.#connections.get(account);
    if (known !== undefined) return known;
    const opening = this.#parts.connect(account);
    this.#connections.set(account, opening);
    opening.then(
      (connection) => {
        this.#node = this.#parts.nodeOf(connection);
        void this.#follow(connection);
      },
      () => this.#connections.delete(account),
    );
    return opening;
  }

  /**
   * Records each period without a connection as an outage. After a reconnect, the client library resubscribes by
   * itself.
   */
  async #follow(connection: NatsConnection): Promise<void> {
    for await (const status of connection.status()) {
      const open = this.#outages.find((outage) => outage.endedAt === null);
      if (status.type === 'disconnect' && open === undefined) {
        this.#node = null;
        this.#outages.push({ at: Date.now(), endedAt: null });
        if (this.#outages.length > MAX_OUTAGES) this.#outages.shift();
      } else if (status.type === 'reconnect') {
        this.#node = this.#parts.nodeOf(connection);
        if (open !== undefined) open.endedAt = Date.now();
      } else continue;
      this.#notify();
    }
  }

  #tick(): void {
    const now = Date.now();
    this.#rates.tick(now);
    this.#exchanges.tick(now);
    for (const source of this.#sources) {
      source.perSecond = ((source.received - source.before) * 1_000) / TICK_MS;
      source.before = source.received;
    }
  }

  #notify(): void {
    if (!this.#isOver) this.status.set(this.#now(), 'measure');
  }

  #now(): LiveStatus {
    return {
      id: this.id,
      isPaused: this.#isPaused,
      filter: this.#view.filter,
      sources: this.#sources.map(({ key, source, received, perSecond, members, problem }) => ({
        key,
        source,
        received,
        perSecond,
        members: [...members],
        problem,
      })),
      node: this.#node,
      outages: this.#outages.map((outage) => ({ ...outage })),
      ...this.#rates.rates,
      kept: this.#ring.kept,
      skipped: { ...this.#skipped },
      bytesKept: this.#ring.bytes,
      bounds: this.#ring.bounds,
      view: { first: this.#view.first, end: this.#view.end, isComplete: this.#view.isComplete },
      subjects: this.#rates.subjects(),
      exchanges: { isWatched: this.#replies !== null, ...this.#exchanges.counts },
    };
  }
}
