import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { ReadFrom, StreamFacts } from '../model/message.ts';
import { readBatch } from './direct-get.ts';
import { readFromLeader } from './leader-get.ts';
import type { StoredMessage } from './stored-message.ts';

export interface Reading {
  messages: StoredMessage[];
  /** Whether no further matching messages existed at the time of this read. */
  isEnd: boolean;
}

/** Reads matching messages from a sequence on, oldest first. Returns fewer than `count` if they are too large. */
export interface StreamReader {
  read(stream: string, from: number, filter: string | null, count: number): Promise<Reading>;
}

/** The size limit of a page, in bytes. If messages are large, a page has fewer of them than requested. */
const MAX_BYTES = 1_048_576;

/** Reads with direct gets, which a replica answers with one batch per request. The stream needs `allow_direct`. */
export class DirectReader implements StreamReader {
  readonly #account: AccountSession;
  readonly #facts: StreamFacts | null;
  readFrom: ReadFrom = { node: null, by: 'replica' };

  constructor(account: AccountSession, facts: StreamFacts | null) {
    this.#account = account;
    this.#facts = facts;
  }

  /**
   * Reads batches from a replica. A replica can be behind, so its reply "no more messages" is trusted only if the
   * replica has the last message that Jetlab knows of.
   */
  async read(stream: string, from: number, filter: string | null, count: number): Promise<Reading> {
    const messages: StoredMessage[] = [];
    for (let seq = from; ;) {
      const start = { seq, ...(filter === null ? {} : { next_by_subj: filter }) };
      const limits = { count: count - messages.length, maxBytes: MAX_BYTES, first: firstNodes(this.#facts) };
      const batch = await readBatch(this.#account, stream, start, limits);
      const node =
        batch.by === 'leader' ? this.#facts?.leader : this.#facts?.replicas.find((replica) => replica === batch.server);
      this.readFrom = { node: node ?? null, by: batch.by };
      messages.push(...batch.messages);
      const last = batch.messages.at(-1)?.seq;
      if (last === undefined) return { messages, isEnd: true };
      const isEnd = batch.pending === 0 && last >= (this.#facts?.last_seq ?? 0);
      if (isEnd || messages.length >= count || (batch.pending ?? 0) > 0) return { messages, isEnd };
      seq = last + 1;
    }
  }
}

/** Returns the nodes to ask first in a direct read: the leader, which has the newest state, and then the replicas. */
export function firstNodes(facts: StreamFacts | null): (NodeName | null)[] {
  return facts === null ? [] : [facts.leader, ...facts.replicas];
}

/** How many messages to request from the leader in parallel. More would slow down its other work. */
const AT_ONCE = 32;
const MAX_AT_LEADER = 100;

/** Reads from the leader with one request per message, for streams without allow_direct. */
export class LeaderReader implements StreamReader {
  readonly #account: AccountSession;
  readonly readFrom: ReadFrom;

  constructor(account: AccountSession, facts: StreamFacts | null) {
    this.#account = account;
    this.readFrom = { node: facts?.leader ?? null, by: 'leader' };
  }

  async read(stream: string, from: number, filter: string | null, count: number): Promise<Reading> {
    const first = await readFromLeader(this.#account, stream, { seq: from, next_by_subj: filter ?? '>' });
    if (first === null) return { messages: [], isEnd: true };
    const wanted = Math.min(count, MAX_AT_LEADER);
    return filter === null ? this.#bySequence(stream, first, wanted) : this.#byFilter(stream, first, filter, wanted);
  }

  /** Requests neighbouring sequences in parallel, because most of them exist. */
  async #bySequence(stream: string, first: StoredMessage, count: number): Promise<Reading> {
    const messages = [first];
    for (let next = first.seq + 1; messages.length < count; next += AT_ONCE) {
      const seqs = Array.from({ length: Math.min(AT_ONCE, count - messages.length) }, (_, i) => next + i);
      const found = await this.#readEach(stream, seqs);
      messages.push(...found);
      if (found.length < seqs.length) break;
    }
    return { messages, isEnd: false };
  }

  /**
   * Reads the messages with these sequences, leaving out deleted ones. The leader answers parallel requests in any
   * order. So if a sequence was not found but a higher one was, the missing sequence is requested again: its message
   * may have been stored between the two answers.
   */
  async #readEach(stream: string, seqs: readonly number[]): Promise<StoredMessage[]> {
    const read = (seq: number) => readFromLeader(this.#account, stream, { seq });
    const found = await Promise.all(seqs.map(read));
    const stored = seqs.slice(0, found.findLastIndex((message) => message !== null) + 1);
    const confirmed = await Promise.all(stored.map(async (seq, i) => found[i] ?? read(seq)));
    return confirmed.filter((message) => message !== null);
  }

  async #byFilter(stream: string, first: StoredMessage, filter: string, count: number): Promise<Reading> {
    const messages = [first];
    while (messages.length < count) {
      const seq = (messages.at(-1)?.seq ?? first.seq) + 1;
      const next = await readFromLeader(this.#account, stream, { seq, next_by_subj: filter });
      if (next === null) return { messages, isEnd: true };
      messages.push(next);
    }
    return { messages, isEnd: false };
  }
}
