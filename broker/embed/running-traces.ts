import { jetStreamOn } from '#broker/cluster/jetstream/ask-once.ts';
import { portsIn } from '#broker/cluster/lab/cluster-layout.ts';
import { NodeMonitor } from '#broker/cluster/monitor/node-monitor.ts';
import { askSpans, mappingsOf } from '#broker/observe/trace/ask.ts';
import { streamFactsIn, type TraceFacts } from '#broker/observe/trace/model/facts.ts';
import { traceOf } from '#broker/observe/trace/model/summary.ts';
import { traceLines } from '#broker/observe/trace/model/trace-text.ts';
import { TraceQuery, TraceStart } from '#broker/observe/trace/model/trace.ts';
import type * as api from './api.d.ts';
import { ClusterError } from './cluster-error.ts';
import { firstReady, type Parts } from './open-parts.ts';

const REPORT_MS = 1_000;

/** Implements `cluster.trace(message)`. A search finds only traces from `since` on. */
export async function traceIn({ cluster, host }: Parts, asked: api.TracedMessage, since: number): Promise<api.Trace> {
  const facts = await factsOf(cluster);
  const mapped = Object.values(facts.mappings).flatMap((all) => all.map(({ subject }) => subject));
  // Without these, a core publish that a stream or a mapping takes would count as not received.
  await host.calls.noteStreams([{ name: null, account: null, subjects: mapped, createdAt: 0 }, ...facts.streams]);
  const query = TraceQuery.required().safeParse(asked).data;
  const found =
    query && (await host.calls.traces({ query, facts, incidents: [] })).traces.filter(({ at }) => at >= since);
  const start = found ? found.toSorted((a, b) => b.at - a.at)[0]?.start : TraceStart.safeParse(asked).data;
  if (start === undefined && query === undefined)
    throw new ClusterError('option-invalid', 'Name the message with { stream, sequence }, { call } or { search }.');
  const api = jetStreamOn(portsIn(cluster.layout.block, firstReady(cluster)).directClient);
  const tree = start && (await askSpans(host.calls, start, facts, { api, account: cluster.accountId }));
  if (!tree) throw new ClusterError('trace-unknown', `No message fits ${JSON.stringify(asked)}.`);
  const trace = traceOf(tree, []);
  return { ...trace, text: traceLines(trace).join('\n') };
}

async function factsOf(cluster: Parts['cluster']): Promise<TraceFacts> {
  const { nodes, block } = cluster.layout;
  const reports = nodes
    .filter((node) => cluster.node(node).state.at === 'ready')
    .map(async (node) => {
      const monitor = new NodeMonitor({ node, monitorPort: portsIn(block, node).monitor, timeoutMs: REPORT_MS });
      // The other nodes know the streams of one that does not answer.
      const jsz = await monitor.jsz().catch(() => null);
      monitor.close();
      return jsz?.account_details ?? [];
    });
  return { streams: streamFactsIn((await Promise.all(reports)).flat()), mappings: mappingsOf(cluster) };
}
