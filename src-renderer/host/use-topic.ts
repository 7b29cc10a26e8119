import { useMemo, useSyncExternalStore } from 'react';
import type { ParamsOf, TopicName, ValueOf } from '#features/contracts.ts';
import { notifySoon } from './batch.ts';
import type { HostClient } from './client.ts';
import { useHost, useLiveHost } from './HostContext.tsx';

/**
 * Subscribes to a topic, which is a value that the host sends again after each change. Returns `undefined` until the
 * first value has arrived. Components that use the same topic share one subscription, which ends when the last of them
 * unmounts. If `name` is `null`, subscribes to nothing.
 */
export function useTopic<K extends TopicName>(name: K | null, params: ParamsOf<K>): ValueOf<K> | undefined {
  return useTopicOf(useHost(), name, params);
}

/** Like `useTopic`, but always live, even while the screen shows a past moment. */
export function useLiveTopic<K extends TopicName>(name: K | null, params: ParamsOf<K>): ValueOf<K> | undefined {
  return useTopicOf(useLiveHost(), name, params);
}

/** Selects a primitive value from a topic, for components that must not render again with each update of the topic. */
export function useTopicPart<K extends TopicName, P extends string | number | boolean | null>(
  name: K,
  params: ParamsOf<K>,
  read: (value: ValueOf<K> | undefined) => P,
): P {
  const store = useTopicStore(useHost(), name, params);
  return useSyncExternalStore(store.subscribe, () => read(store.current()));
}

function useTopicOf<K extends TopicName>(
  host: HostClient,
  name: K | null,
  params: ParamsOf<K>,
): ValueOf<K> | undefined {
  const store = useTopicStore(host, name, params);
  return useSyncExternalStore(store.subscribe, store.current);
}

function useTopicStore<K extends TopicName>(host: HostClient, name: K | null, params: ParamsOf<K>) {
  const key = JSON.stringify(params);
  return useMemo(() => topicStore(host, name, JSON.parse(key) as ParamsOf<K>), [host, name, key]);
}

function topicStore<K extends TopicName>(host: HostClient, name: K | null, params: ParamsOf<K>) {
  let value = name === null ? undefined : host.peek(name, params);
  return {
    current: () => value,
    subscribe(listener: () => void): () => void {
      if (name === null) return () => {};
      return host.watch(name, params, (next) => {
        value = next;
        notifySoon(listener);
      });
    },
  };
}
