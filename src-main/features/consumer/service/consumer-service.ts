import { isDeepStrictEqual } from 'node:util';
import { checkKnown } from '#features/config/model/consumer/checks/known.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import {
  withTimeline,
  noListener,
  type FactsOf,
  type TimelineAction,
  type ActionListener,
} from '#features/event/service/with-timeline.ts';
import type { ConsumerDetail, ConsumerSummary } from '#features/stream/model/consumer.ts';
import {
  createConsumer,
  nameOf,
  pauseConsumer,
  readConsumer,
  readUnchanged,
  removeConsumer,
  requireResettable,
  resetConsumer,
  sequenceOf,
  unpinConsumer,
  updateConsumer,
  type ConsumerKey,
} from '#features/stream/service/consumer-requests.ts';
import { editFacts } from '#features/stream/service/own-config.ts';
import { readStream, subjectCounts } from '#features/stream/service/read-stream.ts';
import { requireStreamUp } from '#features/stream/service/require-up.ts';
import { requireKnownToAll } from '#features/target/service/require-known-to-all.ts';
import { requireVersion } from '#features/target/service/require-version.ts';
import type { Target } from '#features/target/service/target.ts';
import { openTaskConnection } from '#features/target/service/task-connection.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { requireConfirmed } from '#platform/rpc/require-confirmed.ts';
import { serve, type Served, type ValueSource } from '#platform/rpc/serve.ts';
import { consumer as consumerPart } from '../contract/consumer.ts';
import { consumerSummaries, type TroubleOf } from './consumer-summaries.ts';
import { interestLosses } from './interest-losses.ts';
import type { LossLog } from './loss-log.ts';
import { nakSource } from './nak-source.ts';
import { resumeConsumer, whilePaused } from './pauses.ts';
import { requireNoOverlap } from './require-no-overlap.ts';

type ConsumerActionKind = Extract<TimelineAction, { consumer: string }>['kind'];

/** Serves the consumers of a target: the list for all streams, and the actions on them. */
export class ConsumerService {
  readonly served: Served<typeof consumerPart>;
  readonly #target: Target;
  readonly #listener: ActionListener;
  readonly #list: Cell<ConsumerSummary[]>;
  readonly #losses: LossLog;
  readonly #troubleOf: TroubleOf;

  constructor(options: { target: Target; losses: LossLog; troubleOf: TroubleOf; listener?: ActionListener }) {
    this.#troubleOf = options.troubleOf;
    this.#target = options.target;
    this.#losses = options.losses;
    this.#listener = options.listener ?? noListener;
    this.#list = new Cell<ConsumerSummary[]>([], { onWatched: () => this.#watched() });
    options.target.watch.alsoWatchedBy(() => this.#list.isWatched, { isList: true });
    options.target.watch.onAssets(() => this.#poll());
    this.served = this.#serve();
  }

  /** Returns the consumers of a stream as of the last poll, without asking the servers. */
  of(stream: string): ConsumerSummary[] {
    const { status, watch } = this.#target;
    return consumerSummaries(status.groups.value, watch, this.#troubleOf).filter((item) => item.stream === stream);
  }

  /** Tells the call log of an edit. Jetlab's own requests pass no link, so it would keep the earlier `ack_wait`. */
  async #noted(consumer: ConsumerDetail): Promise<ConsumerDetail> {
    const {
      stream,
      name,
      config: { backoff, ack_wait = 0 },
    } = consumer;
    const waitsMs = (backoff?.length ? backoff : [ack_wait]).map((wait) => wait / 1e6);
    await this.#target.run
      .callLog?.()
      .then((log) => log.noteAckWaits({ stream, name, waitsMs }))
      .catch(() => undefined);
    return consumer;
  }

  #serve(): Served<typeof consumerPart> {
    return serve(consumerPart, {
      'consumer.list': ({ stream }) => this.#listOf(stream),
      'consumer.naks': (key) => nakSource(key, () => openTaskConnection(this.#target, { name: 'naks' })),
      'consumer.get': (key) => readConsumer(this.#up(key.stream), key),
      'consumer.create': ({ stream, config }, { actor }) => {
        requireKnownToAll(this.#target.watch, (context) => checkKnown(config, context));
        const action = { kind: 'consumer.create', by: actor, stream, consumer: nameOf(config) || 'ephemeral' } as const;
        return this.#runAction(action, async () => {
          await requireNoOverlap(this.#up(stream), stream, config);
          return createConsumer(this.#up(stream), stream, config);
        });
      },
      'consumer.update': ({ stream, config, revision, keepsMessages = false }, { actor }) => {
        requireKnownToAll(this.#target.watch, (context) => checkKnown(config, context));
        if (keepsMessages) requireVersion(this.#target, 'keeping the messages', '2.14.0');
        const name = nameOf(config);
        const action = { kind: 'consumer.update', by: actor, stream, consumer: name } as const;
        const change = { kind: 'filter', name, filters: filtersOf(config) } as const;
        const edit = async () => {
          const account = this.#up(stream);
          await requireNoOverlap(account, stream, config);
          const update = async () => this.#noted(await updateConsumer(account, stream, config, revision));
          if (!keepsMessages) return this.#losses.during(account, stream, change, update);
          const key = { stream, name };
          // An update without its reset would lose the messages that it is meant to keep.
          await requireResettable(account, key);
          // The pause changes the revision, so compare it before.
          await readUnchanged(account, key, revision);
          this.#losses.markOwn(stream, change);
          // What the consumer delivered between the two steps would come twice.
          await whilePaused(account, key, async () => {
            await updateConsumer(account, stream, config, null);
            await this.#on('consumer.reset', key, actor, () => resetConsumer(account, key, { at: 'first' }));
          });
          return readConsumer(account, key);
        };
        return this.#runAction(action, edit, (updated) => editFacts(revision, updated));
      },
      'consumer.losses': async ({ stream, change }) => {
        const account = this.#up(stream);
        const exact =
          change.kind === 'reset' ? { ...change, to: await sequenceOf(account, stream, change.to) } : change;
        return interestLosses(account, stream, exact);
      },
      'consumer.remove': async ({ confirm, ...key }, { actor }) => {
        requireConfirmed(confirm, key.name);
        const { account } = this.#target.run;
        const change = { kind: 'remove', name: key.name } as const;
        await this.#on('consumer.remove', key, actor, () =>
          this.#losses.during(account, key.stream, change, () => removeConsumer(account, key)),
        );
      },
      'consumer.pause': ({ until, ...key }, { actor }) => {
        requireVersion(this.#target, 'pausing a consumer', '2.11.0');
        return this.#on('consumer.pause', key, actor, () => pauseConsumer(this.#up(key.stream), key, until));
      },
      'consumer.resume': (key, { actor }) =>
        this.#on('consumer.resume', key, actor, () => resumeConsumer(this.#up(key.stream), key)),
      'consumer.reset': ({ to, ...key }, { actor }) => {
        requireVersion(this.#target, 'resetting a consumer', '2.14.0');
        return this.#on('consumer.reset', key, actor, async () => {
          const account = this.#up(key.stream);
          const sequence = await sequenceOf(account, key.stream, to);
          const change = { kind: 'reset', name: key.name, to: sequence } as const;
          const reset = () => resetConsumer(account, key, { at: 'sequence', sequence });
          return { sequence: await this.#losses.during(account, key.stream, change, reset) };
        });
      },
      'consumer.unpin': ({ group, ...key }, { actor }) =>
        this.#on('consumer.unpin', key, actor, () => unpinConsumer(this.#up(key.stream), key, group)),
      'consumer.matches': ({ stream, filters }) => this.#matches(stream, filters),
    });
  }

  #listOf(stream: string | null): ValueSource<ConsumerSummary[]> {
    const list = stream === null ? this.#list : ofStream(this.#list, stream);
    return {
      subscribe: (deliver) => {
        const leave = [list.subscribe(deliver), this.#target.watch.watchConsumers(stream)];
        return () => leave.forEach((end) => end());
      },
      tap: (listener) => this.#list.tap(listener),
    };
  }

  async #matches(stream: string, filters: readonly string[]) {
    const account = this.#up(stream);
    const { state } = await readStream(account, stream);
    const matches = [];
    for (const filter of filters) {
      if (filter === '' || filter === '>') {
        matches.push({ filter, messages: state.messages, subjects: state.subjects });
        continue;
      }
      const { counts, total, whole } = await subjectCounts(account, stream, filter);
      const messages = whole ? [...counts.values()].reduce((sum, count) => sum + count, 0) : null;
      matches.push({ filter, messages, subjects: total });
    }
    return matches;
  }

  /** Returns the account's session for a request about this stream. Throws if the stream cannot respond. */
  #up(stream: string) {
    const { account } = this.#target.run;
    requireStreamUp(this.#target.status.groups.value, stream);
    return account;
  }

  async #on<T>(
    kind: ConsumerActionKind,
    key: ConsumerKey,
    by: TimelineAction['by'],
    run: () => Promise<T>,
  ): Promise<T> {
    return this.#runAction({ kind, by, stream: key.stream, consumer: key.name }, run);
  }

  async #runAction<T>(action: TimelineAction, run: () => Promise<T>, factsOf?: FactsOf<T>): Promise<T> {
    const answer = await withTimeline(this.#listener, action, run, factsOf);
    this.#target.runOrNull?.pollNow();
    return answer;
  }

  #watched(): void {
    this.#target.watch.watchersChanged();
    this.#poll();
  }

  #poll(): void {
    if (!this.#list.isHeard) return;
    const { status, watch } = this.#target;
    const next = consumerSummaries(status.groups.value, watch, this.#troubleOf);
    const before = this.#list.value;
    if (isDeepStrictEqual(next, before)) return;
    this.#noticeFilters(before, next);
    const isSame = before.length === next.length && keyOf(before) === keyOf(next);
    this.#list.set(next, isSame ? 'measure' : 'now');
  }

  /** Detects filter changes by other tools, which can make a stream delete waiting messages. */
  #noticeFilters(before: readonly ConsumerSummary[], next: readonly ConsumerSummary[]): void {
    const known = new Map(before.map((item) => [idOf(item), item.filters]));
    for (const item of next) {
      const had = known.get(idOf(item));
      const { stream, name, filters } = item;
      if (had === undefined || isDeepStrictEqual(had, filters)) continue;
      const account = this.#target.runOrNull?.account;
      if (account) void this.#losses.noticed(account, stream, { kind: 'filter', name, filters }, had);
    }
  }
}

const idOf = ({ stream, name, created }: ConsumerSummary): string => `${stream} ${name} ${created}`;

function keyOf(list: readonly ConsumerSummary[]): string {
  return list.map(({ stream, name, leader }) => `${stream} ${name} ${leader}`).join('\n');
}

function ofStream(all: Cell<ConsumerSummary[]>, stream: string): ValueSource<ConsumerSummary[]> {
  return {
    subscribe(deliver) {
      let last: ConsumerSummary[] | null = null;
      return all.subscribe((value) => {
        const own = value.filter((item) => item.stream === stream);
        if (last !== null && isDeepStrictEqual(own, last)) return;
        last = own;
        deliver(own);
      });
    },
  };
}
