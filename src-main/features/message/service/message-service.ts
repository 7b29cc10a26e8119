import { isDeepStrictEqual } from 'node:util';
import { isJetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import type { InputOf } from '#features/contracts.ts';
import { withTimeline, noListener, type ActionListener } from '#features/event/service/with-timeline.ts';
import { readStream } from '#features/stream/service/read-stream.ts';
import { whyDown } from '#features/stream/service/require-up.ts';
import type { Target } from '#features/target/service/target.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served, type ValueSource } from '#platform/rpc/serve.ts';
import { message as messagePart } from '../contract/message.ts';
import { messageError } from '../model/errors.ts';
import { type MessagePage, type ReadFrom, type SearchQuery, type StreamFacts } from '../model/message.ts';
import { columnReader } from './columns.ts';
import { readBatch } from './direct-get.ts';
import { replicaSequences, streamFacts, withDetail } from './facts.ts';
import { findMissing } from './find-missing.ts';
import { readFromLeader } from './leader-get.ts';
import { messageRow } from './message-row.ts';
import type { SchemaRegistry } from './payload/schema/schema-registry.ts';
import { readPage } from './read-page.ts';
import { removeMessage } from './remove-message.ts';
import { planEverywhere, planStream, type SearchPlan } from './search/plan.ts';
import type { SearchAccess } from './search/protocol.ts';
import { Searches } from './search/searches.ts';
import type { StoredMessage } from './stored-message.ts';
import { DirectReader, firstNodes, LeaderReader, type StreamReader } from './stream-reader.ts';
import { wholeMessages } from './whole-messages.ts';

/**
 * Reads the messages of a stream without a consumer, so that browsing changes nothing, even in work queues and interest
 * streams.
 */
export class MessageService {
  readonly served: Served<typeof messagePart>;
  readonly #target: Target;
  readonly #listener: ActionListener;
  readonly #schemas: () => SchemaRegistry;
  readonly #searches: Searches;
  readonly #watched = new Map<string, Cell<StreamFacts | null>>();

  /** @param options.searchEntry the entry file of the worker thread that runs searches */
  constructor(options: {
    target: Target;
    schemas: () => SchemaRegistry;
    searchEntry: string;
    listener?: ActionListener;
  }) {
    this.#target = options.target;
    this.#schemas = options.schemas;
    this.#listener = options.listener ?? noListener;
    this.#searches = new Searches(options.searchEntry);
    options.target.watch.alsoWatchedBy(() => this.#watched.size > 0, { isList: true });
    options.target.watch.onAssets(() => this.#poll());
    this.served = serve(messagePart, {
      'message.facts': ({ stream }) => this.#factsSource(stream),
      'message.page': (request) => this.#page(request),
      'message.read': async ({ stream, seq, filter, limit }) => {
        const { result } = await this.#read(this.#facts(stream), (reader) => reader.read(stream, seq, filter, limit));
        return { messages: wholeMessages(result.messages) };
      },
      'message.locate': async ({ stream, time, filter }) => ({
        seq: await this.#locate(stream, await this.#presentFacts(stream), time, filter),
      }),
      'message.get': async ({ stream, seq }) => {
        const { message, readFrom } = await this.#one(stream, seq);
        const { subject, time, headers, headerBytes, data } = message;
        return {
          seq,
          subject,
          time,
          headerBytes,
          readFrom,
          size: data.length,
          headers: headers.map(([name, value]): [string, string] => [name, value]),
          replicas: replicaSequences(this.#facts(stream), this.#target.watch.answers),
        };
      },
      'message.count': async ({ stream, filter }) => ({ count: await this.#count(stream, filter) }),
      'message.missing': async ({ stream, seqs }) => {
        const facts = this.#facts(stream);
        return {
          seqs: facts === null ? [] : (await this.#read(facts, (reader) => findMissing(reader, facts, seqs))).result,
        };
      },
      'message.remove': async (what, { actor }) => {
        const { account } = this.#target.run;
        const action = { kind: 'message.remove', by: actor, ...what } as const;
        await withTimeline(this.#listener, action, () => removeMessage(account, this.#facts(what.stream), what));
        this.#target.runOrNull?.pollNow();
      },
      'message.startSearch': async ({ stream, query }) => {
        const plan = await this.#planSearch(stream, query);
        return { id: this.#searches.start(plan, query, this.#access(stream)) };
      },
      'message.stopSearch': ({ id }) => this.#searches.stop(id),
      'message.resumeSearch': ({ id }) => this.#searches.resume(id, (stream) => this.#access(stream)),
      'message.search': ({ id }) => this.#searches.watch(id),
    });
  }

  /** Reads the payload of a stored message, for display. */
  async payload(stream: string, seq: number): Promise<Uint8Array> {
    return (await this.#one(stream, seq)).message.data;
  }

  [Symbol.dispose](): void {
    this.#searches.close();
  }

  #factsSource(stream: string): ValueSource<StreamFacts | null> {
    return {
      subscribe: (deliver) => {
        const known = this.#watched.get(stream);
        const cell = known ?? new Cell<StreamFacts | null>(this.#facts(stream));
        if (known === undefined) {
          this.#watched.set(stream, cell);
          this.#target.watch.watchersChanged();
        }
        const leave = cell.subscribe(deliver);
        return () => {
          leave();
          if (!cell.isWatched && this.#watched.get(stream) === cell) this.#watched.delete(stream);
        };
      },
    };
  }

  #poll(): void {
    for (const [stream, cell] of this.#watched) {
      const next = this.#facts(stream);
      if (!isDeepStrictEqual(next, cell.value)) cell.set(next, 'measure');
    }
  }

  #facts(stream: string): StreamFacts | null {
    return streamFacts(stream, this.#target.status.groups.value, this.#target.watch.answers);
  }

  /**
   * Reads the stream's current state from its leader, because the polled state (`#facts`) is seconds old, and on remote
   * servers up to minutes. Falls back to the polled state if the stream has no leader, or if the login is permitted to
   * list streams but not to read their info.
   *
   * @throws JetlabError `stream-not-found`
   */
  async #presentFacts(stream: string): Promise<StreamFacts | null> {
    const known = this.#facts(stream);
    // Skip the request only if the stream is known to be down. A stream that had no leader at the last poll may have
    // elected one since.
    if (whyDown(this.#target.status.groups.value, stream) !== null) return known;
    try {
      return withDetail(known, await readStream(this.#target.run.account, stream));
    } catch (error) {
      // Fall back to the last polled state only if the stream has no leader, or the login is not permitted to read its
      // info. Otherwise a stale state could make a search report "none found" for messages that it never read.
      const last = this.#facts(stream);
      if (last === null || isJetlabError(error, 'stream-not-found')) throw error;
      if (last.isLive && !isJetlabError(error, 'not-permitted')) throw error;
      return last;
    }
  }

  async #page(request: InputOf<'message.page'>): Promise<MessagePage> {
    const facts = this.#facts(request.stream);
    const registry = this.#schemas();
    const bounds = { first: facts?.first_seq ?? 1, last: facts?.last_seq ?? 0 };
    const columns = columnReader(request.columns);
    const { result, readFrom } = await this.#read(facts, (reader) => readPage(reader, request, bounds));
    return {
      from: result.from,
      to: result.to,
      rows: result.messages.map((message) => ({
        ...messageRow(message, columns, request.withPreview),
        ...registry.misfitOf(message.subject, message.data),
      })),
      readFrom,
    };
  }

  /**
   * Runs `read` with a reader that uses direct gets, if the stream allows them. Otherwise the reader asks the leader
   * for each message.
   */
  async #read<T>(
    facts: StreamFacts | null,
    read: (reader: StreamReader) => Promise<T>,
  ): Promise<{ result: T; readFrom: ReadFrom }> {
    const { account } = this.#target.run;
    if (facts === null || facts.allowDirect) {
      const reader = new DirectReader(account, facts);
      try {
        return { result: await read(reader), readFrom: reader.readFrom };
      } catch (error) {
        // Fall back to the leader in two cases. `no-leader` means no responders: direct reads may have been turned off,
        // or the stream deleted. `not-permitted` means that the login lacks the permission for direct reads, but might
        // have the permission to ask the leader.
        const mayAskLeader = isJetlabError(error, 'no-leader') || isJetlabError(error, 'not-permitted');
        if (!mayAskLeader || facts?.isLive === false) throw error;
      }
    }
    const reader = new LeaderReader(account, facts);
    return { result: await read(reader), readFrom: reader.readFrom };
  }

  async #one(stream: string, seq: number): Promise<{ message: StoredMessage; readFrom: ReadFrom }> {
    const facts = this.#facts(stream);
    const direct = await this.#read(facts, (reader) => reader.read(stream, seq, null, 1));
    const [found] = direct.result.messages;
    if (found?.seq === seq) return { message: found, readFrom: direct.readFrom };
    // The replica may be behind the leader, so ask the leader for a message that the replica did not have.
    const message = direct.readFrom.by === 'leader' ? null : await this.#fromLeader(stream, seq);
    if (message === null) throw messageError('message-not-found', { stream, seq });
    return { message, readFrom: { node: facts?.leader ?? null, by: 'leader' } };
  }

  async #fromLeader(stream: string, seq: number): Promise<StoredMessage | null> {
    return readFromLeader(this.#target.run.account, stream, { seq }).catch((error: unknown) => {
      if (isJetlabError(error, 'no-leader') || isJetlabError(error, 'server-timeout')) return null;
      throw error;
    });
  }

  async #locate(
    stream: string,
    facts: StreamFacts | null,
    time: number,
    filter: string | null,
  ): Promise<number | null> {
    const from = { start_time: new Date(time).toISOString(), ...(filter === null ? {} : { next_by_subj: filter }) };
    if (facts !== null && !facts.allowDirect) {
      return (await readFromLeader(this.#target.run.account, stream, from))?.seq ?? null;
    }
    const limits = { count: 1, first: firstNodes(facts) };
    const { messages } = await readBatch(this.#target.run.account, stream, from, limits);
    return messages[0]?.seq ?? null;
  }

  async #count(stream: string, filter: string): Promise<number | null> {
    const facts = this.#facts(stream);
    if (facts === null || !facts.allowDirect) return null;
    // Start at 1, not at the first sequence that Jetlab remembers, because the stream may have been recreated since.
    const from = { seq: 1, next_by_subj: filter };
    const limits = { count: 1, first: firstNodes(facts) };
    const { messages, pending } = await readBatch(this.#target.run.account, stream, from, limits);
    return pending === null ? null : messages.length + pending;
  }

  /** Returns the servers and the login for a search thread, with the leader first. */
  async #planSearch(stream: string | null, { filter, time }: SearchQuery): Promise<SearchPlan> {
    if (stream === null) return planEverywhere(this.#target.run.account, filter);
    const facts = await this.#presentFacts(stream);
    if (facts === null) throw natsError('no-leader', { asset: stream });
    const from = time?.from == null ? 1 : await this.#locate(stream, facts, time.from, filter);
    return planStream(facts, filter, from ?? facts.last_seq + 1);
  }

  #access(stream: string | null): SearchAccess {
    const facts = stream === null ? null : this.#facts(stream);
    const { servers, logins, pace } = this.#target.run;
    return {
      servers: servers.toSorted((a, b) => Number(b.node === facts?.leader) - Number(a.node === facts?.leader)),
      login: logins.account,
      pace,
    };
  }
}
