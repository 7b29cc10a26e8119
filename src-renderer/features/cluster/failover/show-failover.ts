import { create } from 'zustand';
import { nanos } from '#basics/text/duration.ts';
import { availability, defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { startAll } from '#renderer/actions/lab/index.ts';
import { ordersExample } from '#renderer/features/stream/index.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { finishFirstSteps } from '#renderer/state/first-steps.ts';
import { isLoadActive } from '#renderer/state/load.ts';
import { navigate } from '#renderer/state/route.ts';
import { worldOf, type World } from '#renderer/state/world.ts';

/** With direct get, the acked messages are read back in batches, and not one by one. */
const EXAMPLE = { ...ordersExample, allow_direct: true };

/**
 * The stream that the failover guide creates for its load if the user already has streams, so that the user's streams
 * are not touched. Its limits keep it small.
 */
const OWN = {
  ...EXAMPLE,
  name: 'FAILOVER',
  subjects: ['jetlab-failover.>'],
  max_age: nanos({ minutes: 10 }),
};

/** The example stream for an empty lab. It has a message limit, because the load runs until the user stops it. */
const ORDERS = { ...EXAMPLE, max_msgs: 1_000_000 };

const START_MS = 60_000;

/**
 * The start time and stream of the failover that the guide shows; `null` if the guide was not started, or was closed.
 */
export const useFailover = create<{ begun: { at: number; stream: string } | null }>(() => ({ begun: null }));

/** Starts the lab and a load on a replicated stream, if needed. The guide then points at the leader's Kill button. */
export const showFailover = defineAction({
  id: 'failover.show',
  icon: 'play',
  kind: 'plain',
  label: 'Show me a failover',
  title: () => 'Show me a failover',
  detail(_, world) {
    const loaded = loadedStream(world);
    if (loaded !== null) return `you kill the leader of ${loaded}, which has load`;
    return `${isLoadActive(world.load) ? 'replaces the load' : 'puts load on a stream of its own'}, then you kill its leader`;
  },
  available(_, { lab }) {
    if (!lab) return 'This needs the lab.';
    return lab.phase === 'off' || lab.nodes.length >= 3 || 'This needs a lab of three nodes or more.';
  },
  async run(_, { host, world }) {
    navigate('/cluster');
    if (availability(startAll, null, world) === true) await startNodes(host);
    const stream = loadedStream(world) ?? (await startLoad(host, worldOf(host).current()));
    useFailover.setState({ begun: { at: Date.now(), stream } });
    finishFirstSteps(host, ['failover']);
    useClusterView.getState().chooseGroup(`stream/${stream}`);
  },
});

export function failoverOffers(world: World): Offer[] {
  return offer(showFailover, null, world, { words: 'kill leader election demo first start' });
}

/**
 * Starts the lab. Resolves when it is ready and has reported its streams. Also resolves if the start fails, because the
 * caller's next request then reports the cause.
 */
async function startNodes(host: HostClient): Promise<void> {
  await host.call('lab.start', null);
  const source = worldOf(host);
  const { promise, resolve } = Promise.withResolvers<void>();
  const check = () => {
    const { lab, streams } = source.current();
    if (lab?.phase === 'failed' || (lab?.phase === 'ready' && streams !== undefined)) resolve();
  };
  const [stop, late] = [source.subscribe(check), setTimeout(resolve, START_MS)];
  check();
  await promise;
  stop();
  clearTimeout(late);
}

/**
 * Returns the stream of the running load if it has at least three replicas, and so survives the loss of its leader.
 * Otherwise `null`.
 */
function loadedStream({ load, groups }: World): string | null {
  if (load?.at !== 'running') return null;
  return (groups?.find(({ id }) => id === `stream/${load.plan.stream}`)?.replicas ?? 0) >= 3 ? load.plan.stream : null;
}

/**
 * Starts a publish load and returns the name of its stream. In an empty lab that is the example stream ORDERS, which
 * the manual's later chapters also use. Otherwise it is FAILOVER.
 */
async function startLoad(host: HostClient, { load, streams }: World): Promise<string> {
  if (isLoadActive(load)) await host.call('load.stop', null);
  const [config, subject] = streams?.length === 0 ? [ORDERS, 'orders.created'] : [OWN, 'jetlab-failover.tick'];
  if (!streams?.some(({ name }) => name === config.name)) await host.call('stream.create', config);
  await host.call('load.start', { stream: config.name, subjects: [subject], rate: 500, size: 256 });
  return config.name;
}
