import { Jsz } from '#broker/cluster/monitor/model/jsz.ts';
import type { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import type { ConsumerFigures } from '#features/stream/model/consumer.ts';
import type { ClusterSnapshot } from '../cluster-snapshot.ts';

/** Builds a snapshot of one server, on which each of the consumers has a stream of its own. */
export function snapshotOf(
  at: number,
  consumers: readonly { name: string; config: ConsumerConfig; second: ConsumerFigures }[],
  before: Pick<ClusterSnapshot, 'standing' | 'earlier'> = { standing: [], earlier: null },
): ClusterSnapshot {
  const streams = consumers.map(({ name, config, second: figures }) => {
    const stream = `JOBS-${name}`;
    const last = figures.delivered.stream_seq + figures.num_pending;
    const state = { messages: last, first_seq: 1, last_seq: last, consumer_count: 1 };
    const names = { name, stream_name: stream, created: new Date(1).toISOString() };
    const consumer = { ...names, config, ...figures };
    return { name: stream, config: { storage: 'file' }, state, consumer_detail: [consumer] };
  });
  const jsz = Jsz.parse({ account_details: [{ name: 'LAB', stream_detail: streams }] });
  const node = { name: 'n1', varz: null, jsz, isOfLeaders: true, health: null, routes: null, slow: [] };
  return { at, nodes: [{ ...node, leafs: [], gateways: [], process: null }], groups: [], account: null, ...before };
}
