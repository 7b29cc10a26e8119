import { useSyncExternalStore } from 'react';
import type { TargetState } from '#basics/nats/connection.ts';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { NodeName, NodeSnapshot } from '#broker/cluster/lab/model/node.ts';
import { serverCount } from '#broker/cluster/lab/model/topology.ts';
import type { LoadStatus } from '#broker/cluster/load/model/load.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { NO_LOGIN_HELP, type Destination } from '#features/codegen/model/login/login-help.ts';
import type { PlainTopic, TopicName, ValueOf } from '#features/contracts.ts';
import type { Settings } from '#features/settings/model/settings.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { notifySoon, useHost, useTopic, type HostClient } from '#renderer/host/index.ts';
import { isLive, useMoment } from './moment.ts';

/**
 * The state that actions depend on: this window's copies of several topics of the host. Each is `undefined` until the
 * host has sent it.
 */
export interface World {
  isConnected: boolean;
  /**
   * Whether the window shows the present instead of a past moment. Actions that change the lab are enabled only then.
   */
  isLive: boolean;
  /** The window's target. */
  site: TargetState | undefined;
  /** What a program or a terminal command needs to connect to this window's servers. */
  destination: Destination | undefined;
  lab: LabSnapshot | undefined;
  groups: RaftGroup[] | undefined;
  streams: StreamSummary[] | undefined;
  load: LoadStatus | undefined;
  /** The active and the recently ended faults, oldest first. */
  faults: Injection[] | undefined;
  settings: Settings | undefined;
  /** What the desktop app around this page can do; `null` in a browser. */
  desktop: ValueOf<'window.value'> | undefined;
  /**
   * Returns the value of a topic that is not listed above. The topic is subscribed to only when it is first requested.
   * For some topics the host reads dozens of files, so subscribing up front would delay the start of the lab.
   */
  topic<K extends PlainTopic>(name: K): ValueOf<K> | undefined;
}

const TOPICS = {
  site: 'site.state',
  lab: 'lab.snapshot',
  groups: 'raft.groups',
  streams: 'stream.list',
  load: 'load.status',
  faults: 'fault.injections',
  settings: 'settings.value',
  desktop: 'window.value',
} as const satisfies Partial<Record<keyof World, TopicName>>;

/** The `World` of one host as an external store. `current` returns the same object until something in it changes. */
export interface WorldSource {
  subscribe(listener: () => void): () => void;
  current(): World;
}

const sources = new WeakMap<HostClient, WorldSource>();

/** Returns the `World` store of a host. The whole window shares it, because every button uses it. */
export function worldOf(host: HostClient): WorldSource {
  const known = sources.get(host);
  if (known) return known;
  const made = createSource(host);
  sources.set(host, made);
  return made;
}

function createSource(host: HostClient): WorldSource {
  const listeners = new Set<() => void>();
  let world: World | null = null;
  let leave: (() => void)[] = [];
  let destination: Destination | undefined;
  /** Identifies the target for which the connection details (`destination`) were last requested. */
  let asked: string | null = null;
  const askDestination = (): void => {
    const target = host.peek('site.state', null);
    if (target === undefined) return;
    const endpoint = target.kind === 'lab' ? host.peek('lab.snapshot', null)?.ports : target.connection;
    const key = JSON.stringify([endpoint, host.peek('access.state', null), host.connection().at]);
    if (key === asked) return;
    asked = key;
    const keep = (answer?: Destination): void => {
      if (key !== asked) return;
      destination = answer;
      notify();
    };
    host.call('site.help', null).then(keep, () => keep());
  };
  const notify = (): void => {
    askDestination();
    world = null;
    for (const listener of listeners) listener();
  };
  const opened = new Set<TopicName>();
  const watch = (name: TopicName): (() => void) => host.watch(name, null as never, () => notifySoon(notify));
  const topic: World['topic'] = (name) => {
    if (listeners.size > 0 && !opened.has(name)) {
      opened.add(name);
      leave.push(watch(name));
    }
    return host.peek(name, null as never);
  };
  const read = (): World =>
    ({
      ...Object.fromEntries(Object.entries(TOPICS).map(([key, name]) => [key, host.peek(name, null)])),
      isConnected: host.connection().at === 'open',
      isLive: isLive(),
      destination,
      topic,
    }) as World;
  return {
    current() {
      // While nothing listens, this store is not subscribed to the host and its cached value may be stale, so read the
      // values again.
      if (listeners.size === 0 || world === null) {
        const next = read();
        const isSame =
          world !== null && (Object.keys(next) as (keyof World)[]).every((key) => next[key] === world?.[key]);
        if (!isSame) world = next;
      }
      return world as World;
    },
    subscribe(listener) {
      listeners.add(listener);
      if (listeners.size === 1) {
        const topics = [...Object.values(TOPICS), 'access.state'] as const;
        leave = [...topics.map(watch), host.onConnection(notify), useMoment.subscribe(notify)];
        askDestination();
      }
      return () => {
        if (!listeners.delete(listener) || listeners.size > 0) return;
        for (const end of leave) end();
        leave = [];
        opened.clear();
      };
    },
  };
}

/**
 * Returns all state that actions need. Use it in components that show many actions; screens should read single topics
 * instead.
 */
export function useWorld(): World {
  const source = worldOf(useHost());
  return useSyncExternalStore(source.subscribe, source.current);
}

export function nodeOf(world: World, name: NodeName): NodeSnapshot | undefined {
  return world.lab?.nodes.find((node) => node.name === name);
}

/** Returns the highest replica count that the target allows for a stream; `null` before the host has responded. */
export function useServerCount(): number | null {
  const lab = useTopic('lab.snapshot', null);
  const target = useTopic('site.state', null);
  return lab && target ? serverCount(target, lab) : null;
}

const NOWHERE: Destination = { servers: [], login: NO_LOGIN_HELP };

/** Returns what a program needs to connect to this window's servers. */
export function useDestination(): Destination {
  const source = worldOf(useHost());
  return useSyncExternalStore(source.subscribe, () => source.current().destination ?? NOWHERE);
}
