import { isDeepStrictEqual } from 'node:util';
import { waitUntil } from '#basics/node/wait/index.ts';
import { noListener, withTimeline, type ActionListener } from '#features/event/service/with-timeline.ts';
import { withStranded } from '#features/target/service/stranded.ts';
import type { SubjectNames } from '#features/target/service/subject-names.ts';
import type { Target } from '#features/target/service/target.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import type { TargetStore } from '#platform/workspace/lab-store.ts';
import { stream as streamPart } from '../contract/stream.ts';
import type { ConsumerSummary } from '../model/consumer.ts';
import { LastKnownStream, type StreamSummary } from '../model/stream.ts';
import { rememberStreams, type SeenStream } from './seen-streams.ts';
import { streamHandlers } from './serve-streams.ts';
import type { SnapshotService } from './snapshot/snapshot-service.ts';
import type { Transfers } from './snapshot/transfers.ts';
import { STREAMS_KEY } from './store-keys.ts';
import { streamSummaries } from './stream-summaries.ts';

/** How often to save the last known figures if nothing else has changed. */
const REMEMBER_EVERY_MS = 10_000;
/** Time limit for a new stream to appear on the list. Usually it takes 100 ms. */
const LISTED_WITHIN_MS = 2_000;

/** Serves the streams of a target: the list, and the actions on them. */
export class StreamService {
  readonly served: Served<typeof streamPart>;
  readonly #target: Target;
  readonly #store: TargetStore;
  readonly #listener: ActionListener;
  readonly #list: Cell<StreamSummary[]>;
  readonly #lastKnown: Cell<LastKnownStream[]>;
  #seen: readonly SeenStream[];
  #writtenAt = 0;
  #isSaved = true;

  constructor(options: {
    target: Target;
    store: TargetStore;
    snapshots: SnapshotService;
    names: SubjectNames;
    transfers: Transfers;
    consumersOf(stream: string): ConsumerSummary[];
    listener?: ActionListener;
  }) {
    this.#target = options.target;
    this.#store = options.store;
    this.#listener = options.listener ?? noListener;
    this.#seen = options.store.read(STREAMS_KEY) ?? [];
    this.#lastKnown = new Cell(options.target.status.persistence === 'ephemeral' ? [] : lastKnown(this.#seen));
    this.#list = new Cell<StreamSummary[]>([], { onWatched: () => options.target.watch.watchersChanged() });
    options.target.watch.alsoWatchedBy(() => this.#list.isWatched, { isList: true });
    options.target.watch.onAssets(() => this.#poll());
    this.served = {
      ...serve(
        { 'stream.list': streamPart['stream.list'], 'stream.lastKnown': streamPart['stream.lastKnown'] },
        { 'stream.list': () => this.#list, 'stream.lastKnown': () => this.#lastKnown },
      ),
      ...streamHandlers({
        target: options.target,
        snapshots: options.snapshots,
        names: options.names,
        transfers: options.transfers,
        listener: this.#listener,
        list: () => this.list,
        consumersOf: options.consumersOf,
        runAction: (action, run, factsOf) => withTimeline(this.#listener, action, run, factsOf),
        listed: (name) => this.#listed(name),
      }),
    };
  }

  get list(): StreamSummary[] {
    return this.#list.value;
  }

  /** Streams with the nodes that have them, including nodes that are down. */
  get seen(): readonly SeenStream[] {
    return this.#seen;
  }

  /** Forgets the known streams. Call it when the stored data was deleted or replaced. */
  forget(): void {
    this.#seen = [];
    this.#isSaved = true;
    this.#lastKnown.set([]);
  }

  #poll(): void {
    const { groups, answers } = withStranded(this.#target);
    const before = this.#list.value;
    const next = streamSummaries(groups, answers, this.#target.runOrNull === null ? [] : before);
    if (!isDeepStrictEqual(next, before)) this.#list.set(next, isSameShape(next, before) ? 'measure' : 'now');
    this.#remember(next);
  }

  #remember(listed: readonly StreamSummary[]): void {
    const { status, watch } = this.#target;
    if (this.#target.runOrNull === null) return this.#save();
    if (status.meta.leader === null) return;
    const ready = new Set(watch.answers.flatMap(({ node, jsz }) => (jsz === null || jsz.disabled ? [] : [node])));
    const next = rememberStreams(this.#seen, listed, ready, watch.deletedStreams);
    if (next === this.#seen) return;
    const isNew = !isSameShape(next, this.#seen);
    this.#seen = next;
    // Remember no streams for an ephemeral lab, which has no data after it stops.
    if (status.persistence === 'ephemeral') return this.#lastKnown.set([]);
    this.#lastKnown.set(lastKnown(next), 'measure');
    this.#isSaved = false;
    if (isNew || Date.now() - this.#writtenAt >= REMEMBER_EVERY_MS) this.#save();
  }

  #save(): void {
    if (this.#isSaved) return;
    this.#isSaved = true;
    this.#writtenAt = Date.now();
    this.#store.write(STREAMS_KEY, [...this.#seen]);
  }

  /** Resolves when the list has the stream, so that the next command finds it. */
  async #listed(name: string): Promise<void> {
    if (this.#target.watch.isIdle) return;
    this.#target.runOrNull?.pollNow();
    await waitUntil(() => this.list.some((stream) => stream.name === name), {
      timeoutMs: LISTED_WITHIN_MS,
      everyMs: 20,
    });
  }
}

/** Leaves out streams for which an old Jetlab version saved too few fields. */
function lastKnown(seen: readonly SeenStream[]): LastKnownStream[] {
  return seen.flatMap((stream) => LastKnownStream.safeParse(stream).data ?? []);
}

type Shaped = { name: string; replicas: readonly string[]; leader?: string | null; stale?: boolean };

function isSameShape(a: readonly Shaped[], b: readonly Shaped[]): boolean {
  const key = (list: readonly Shaped[]): string =>
    list.map((item) => [item.name, item.leader, item.stale, ...item.replicas].join(' ')).join('\n');
  return key(a) === key(b);
}
