import { firstOfEachKind } from '#basics/text/first-of-kind.ts';
import type { NodeMonitor, Varz } from '#broker/cluster/monitor/index.ts';
import type { StreamActivity } from '#broker/observe/call/model/activity.ts';
import { lifetimeOf, readActivity } from '#features/diagnosis/service/read-calls.ts';
import { holdings } from '#features/target/service/node-answers.ts';
import type { Target } from '#features/target/service/target.ts';
import type { NodeSnapshot } from '../model/cluster-snapshot.ts';

type More = Pick<NodeSnapshot, 'health' | 'slow' | 'leafs' | 'gateways'>;
export const NOTHING_MORE: More = { health: null, slow: null, leafs: null, gateways: null };

/** The maximum number of slow clients to name. */
const MAX_NAMED = 5;

/**
 * Reads the data that the regular polls of a node do not include: its `/healthz` and the connections with the most
 * pending bytes. Also reads its closed connections if it ever had a slow client, and its leaf nodes and gateways if it
 * has any.
 */
export async function askMore(monitor: NodeMonitor | null, varz: Varz | null): Promise<More> {
  if (monitor === null) return NOTHING_MORE;
  const hasCut = varz !== null && varz.slow_consumers > 0;
  const [health, open, closed, leafz, gatewayz] = await Promise.all([
    monitor.healthz().catch(() => null),
    monitor.fewConnections('pending', MAX_NAMED).catch(() => null),
    hasCut ? monitor.fewConnections('closed', 100).catch(() => null) : { connections: [] },
    varz && varz.leafnodes > 0 ? monitor.leafz().catch(() => null) : { leafs: [] },
    varz?.gateway?.name ? monitor.gatewayz().catch(() => null) : { outbound_gateways: {} },
  ]);
  const reported = {
    health,
    leafs: leafz && leafz.leafs.map(({ name }) => name),
    gateways: gatewayz && Object.keys(gatewayz.outbound_gateways),
  };
  if (open === null || closed === null) return { ...reported, slow: null };
  const waiting = open.connections.filter(({ pending_bytes }) => (pending_bytes ?? 0) > 0);
  const cut = closed.connections.filter(({ reason }) => reason?.startsWith('Slow Consumer')).slice(0, MAX_NAMED);
  return {
    ...reported,
    slow: [...waiting, ...cut].map(({ cid, name, pending_bytes, stop }) => ({
      cid,
      name,
      pending: stop === null ? pending_bytes : null,
      closedAt: stop === null ? null : Date.parse(stop) || null,
    })),
  };
}

/** What the call log has seen of the consumers that hold or have redelivered messages; `undefined` without any. */
export async function activityOf(target: Target): Promise<StreamActivity[] | undefined> {
  const streams = [...holdings(target.watch.answers)].flatMap(([name, held]) => {
    const consumers = held
      .flatMap(({ detail }) => detail.consumer_detail)
      .filter((each) => each.num_ack_pending + each.num_redelivered > 0)
      .map((each) => lifetimeOf(each.name, each.created));
    const distinct = firstOfEachKind(consumers, (each) => each.name);
    return distinct.length === 0 ? [] : { ...lifetimeOf(name, held[0]?.detail.created ?? ''), consumers: distinct };
  });
  const all = streams.length === 0 ? undefined : await readActivity(target, streams);
  // A snapshot is shared as a file, and the ids of messages are not needed in it.
  return all?.map((stream) => ({ ...stream, duplicates: null }));
}
