import { Emitter } from '#basics/emitter.ts';
import type { JetlabError } from '#basics/errors/errors.ts';
import type { ConnectionId } from '#basics/nats/connection.ts';
import type { Host, ParamsOf, TopicName, ValueOf } from '#features/contracts.ts';
import { WireClient } from '#platform/protocol/wire-client.ts';
import type { Connection, Transport } from './transport.ts';

/** This window's client of the host, with the state of its connection. */
export interface HostClient extends Host {
  /** The last value of a watched topic; `undefined` if there is none. */
  peek<K extends TopicName>(name: K, params: ParamsOf<K>): ValueOf<K> | undefined;
  connection(): Connection;
  onConnection(listener: () => void): () => void;
  /** The time of the newest data from the host; `null` until any data has arrived. */
  newsAt(): number | null;
}

/**
 * Creates the client with which this window calls the host's commands and subscribes to its topics and feeds.
 * Subscribers of the same topic share one subscription.
 *
 * @param target the target of all calls: a connection to other servers, or `null` for the lab
 * @param onRefused called for each refused subscription whose owner does not handle refusals
 */
export function createHostClient(
  transport: Transport,
  target: ConnectionId | null = null,
  onRefused?: (error: JetlabError, name: string) => void,
): HostClient {
  const wire = new WireClient((frame) => transport.send(frame), onRefused);
  const host = wire.hostOf(target);
  let connection: Connection = { at: 'connecting' };
  let newsAt: number | null = null;
  const shared = new Map<string, SharedTopic>();
  const listeners = new Emitter();

  transport.open({
    onConnection(next) {
      connection = next;
      if (next.at === 'open') {
        // Reset `newsAt` when the connection opens, not when it is lost. While disconnected, `newsAt` is needed to tell
        // how old the data on screen is.
        newsAt = null;
        wire.opened();
      } else wire.lost();
      listeners.emit();
    },
    onFrame(frame) {
      if (frame.t === 'beat') newsAt = frame.at;
      else wire.receive(frame);
    },
  });

  return {
    ...host,

    peek<K extends TopicName>(name: K, params: ParamsOf<K>) {
      return shared.get(`${name} ${JSON.stringify(params)}`)?.value?.is as ValueOf<K> | undefined;
    },

    watch<K extends TopicName>(name: K, params: ParamsOf<K>, onValue: (value: ValueOf<K>) => void) {
      const key = `${name} ${JSON.stringify(params)}`;
      let topic = shared.get(key);
      if (!topic) {
        const opened: SharedTopic = { watchers: new Set(), value: undefined, close: () => {} };
        opened.close = host.watch(name, params, (value) => {
          opened.value = { is: value };
          for (const watcher of opened.watchers) watcher(value);
        });
        shared.set(key, opened);
        topic = opened;
      }
      const joined = topic;
      const watcher = onValue as (value: unknown) => void;
      joined.watchers.add(watcher);
      if (joined.value) watcher(joined.value.is);
      return () => {
        joined.watchers.delete(watcher);
        if (joined.watchers.size > 0 || shared.get(key) !== joined) return;
        shared.delete(key);
        joined.close();
      };
    },

    connection: () => connection,
    newsAt: () => newsAt,
    onConnection(listener) {
      return listeners.on(listener);
    },
  };
}

/** One subscription at the host for all watchers of a topic with the same parameters. */
interface SharedTopic {
  watchers: Set<(value: unknown) => void>;
  value: { is: unknown } | undefined;
  close: () => void;
}
