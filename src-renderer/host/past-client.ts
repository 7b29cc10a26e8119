import type { LogLine } from '#broker/cluster/lab/model/node.ts';
import { COMMANDS_IN_PAST, LIVE_TOPICS, RECORDED_TOPICS, WRITING_COMMANDS } from '#features/contract-names.ts';
import type { FeedName, ItemOf, ParamsOf, TopicName, ValueOf } from '#features/contracts.ts';
import { recordingError } from '#features/recording/model/errors.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import type { Batch } from '#platform/protocol/contract.ts';
import type { HostClient } from './client.ts';

/** Provides the recorded values at the playback position. */
export interface PastSource {
  /** The value of a recorded topic; `undefined` where nothing was recorded. */
  read(topic: string): unknown;
  /** Returns the nodes' log lines up to the playback position, oldest first. */
  log(nodes: readonly string[]): Promise<Batch<LogLine>>;
  /** Calls `listener` whenever the moment changes or its values arrive. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void;
  /**
   * Whether the shown moment comes from an imported recording. The live host does not have the timeline events of such
   * a recording.
   */
  isForeign(): boolean;
}

/** The minimum time between two reads of log lines while the playback position is moving. */
const LOG_MS = 250;

/**
 * Creates the client that replaces the live one while the window shows a past moment. Only this file distinguishes live
 * and past.
 *
 * - `watch` gives the recorded value, the live value or no value, depending on the topic's `past` setting.
 * - `follow` reads `node.log` from the recording and `timeline.live` from the live host. Other feeds deliver nothing.
 * - `call` depends on the command's `effect`. Local commands go to the live host. Reads are rejected with
 *   `not-recorded`, and writes with `not-live`.
 */
export function createPastClient(live: HostClient, source: PastSource): HostClient {
  const isLive = (topic: TopicName) => LIVE_TOPICS.includes(topic);
  return {
    connection: live.connection,
    onConnection: live.onConnection,
    newsAt: live.newsAt,

    peek<K extends TopicName>(name: K, params: ParamsOf<K>) {
      return isLive(name) ? live.peek(name, params) : (valueAt(source, name, params) as ValueOf<K> | undefined);
    },

    call(name, input) {
      const isForeignTimeline = source.isForeign() && name.startsWith('timeline.');
      if (COMMANDS_IN_PAST.includes(name) && !isForeignTimeline) return live.call(name, input);
      if (WRITING_COMMANDS.includes(name)) return Promise.reject(recordingError('not-live', { name }));
      return Promise.reject(recordingError('not-recorded', {}));
    },

    watch<K extends TopicName>(name: K, params: ParamsOf<K>, onValue: (value: ValueOf<K>) => void) {
      if (isLive(name)) return live.watch(name, params, onValue);
      // Stays subscribed to the live topic, so that its value is there at once when the user returns to the present.
      const stop = live.watch(name, params, () => {});
      let last: { is: unknown } | null = null;
      const notify = () => {
        const value = valueAt(source, name, params);
        if (last !== null && Object.is(last.is, value)) return;
        last = { is: value };
        onValue(value as ValueOf<K>);
      };
      const unsubscribe = source.subscribe(notify);
      notify();
      return () => {
        unsubscribe();
        stop();
      };
    },

    follow<K extends FeedName>(
      name: K,
      params: ParamsOf<K>,
      onBatch: (batch: Batch<ItemOf<K>>, restarted: boolean) => void,
    ) {
      if (name === 'timeline.live') return live.follow(name, params, onBatch);
      if (name !== 'node.log') return () => {};
      const { nodes } = params as ParamsOf<'node.log'>;
      return followLog(source, nodes, onBatch as (batch: Batch<LogLine>, restarted: boolean) => void);
    },
  };
}

function followLog(
  source: PastSource,
  nodes: readonly string[],
  onBatch: (batch: Batch<LogLine>, restarted: boolean) => void,
): () => void {
  let isOpen = true;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let asked = 0;
  const ask = () => {
    timer = undefined;
    asked += 1;
    const own = asked;
    source.log(nodes).then(
      (batch) => {
        if (isOpen && own === asked) onBatch(batch, true);
      },
      // If the log of a moment cannot be read, show no lines.
      () => {
        if (isOpen && own === asked) onBatch({ items: [], dropped: 0 }, true);
      },
    );
  };
  const unsubscribe = source.subscribe(() => {
    timer ??= setTimeout(ask, LOG_MS);
  });
  ask();
  return () => {
    isOpen = false;
    clearTimeout(timer);
    unsubscribe();
  };
}

function valueAt(source: PastSource, name: string, params: unknown): unknown {
  if (!(RECORDED_TOPICS as readonly string[]).includes(name)) return undefined;
  const value = source.read(name);
  const stream = name === 'consumer.list' ? (params as ParamsOf<'consumer.list'>).stream : null;
  return stream === null ? value : ofStream(value as ConsumerSummary[] | undefined, stream);
}

const ownLists = new WeakMap<ConsumerSummary[], Map<string, ConsumerSummary[]>>();

/** Returns the consumers of one stream. The result is cached, so the same input gives the same array. */
function ofStream(all: ConsumerSummary[] | undefined, stream: string): ConsumerSummary[] | undefined {
  if (!all) return undefined;
  const known = ownLists.get(all) ?? new Map<string, ConsumerSummary[]>();
  ownLists.set(all, known);
  const own = known.get(stream) ?? all.filter((item) => item.stream === stream);
  known.set(stream, own);
  return own;
}
