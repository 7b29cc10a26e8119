import { join } from 'node:path';
import { isJetlabError } from '#basics/errors/errors.ts';
import { askSpans, mappingsOf } from '#broker/observe/trace/ask.ts';
import { streamFactsIn, type TraceFacts } from '#broker/observe/trace/model/facts.ts';
import { traceOf } from '#broker/observe/trace/model/summary.ts';
import type { Trace, TraceList, TraceQuery, TraceStart } from '#broker/observe/trace/model/trace.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { callError } from '#features/program/model/errors.ts';
import { newAnswers } from '#features/target/service/new-answers.ts';
import type { TimelineStore } from '#features/timeline/service/timeline-store.ts';
import { polled } from '#platform/rpc/polled.ts';
import { serve } from '#platform/rpc/serve.ts';
import { trace as contract } from '../contract.ts';
import { traceError } from '../model/errors.ts';
import { incidentsIn } from '../model/timeline-incidents.ts';
import { listSaved, readSavedTraces, SAVED_TRACES } from './saved-traces.ts';

const [TRACE_EVERY_MS, LIST_EVERY_MS] = [300, 1_000];
/** Of a longer timeline, only the newest events are searched for faults. */
const MAX_EVENTS = 2_000;

interface Parts {
  lab: LabService;
  timeline: TimelineStore;
  /** The folder of the workspace. */
  root: string;
  isLogOn(): boolean;
}

/** Serves traces. The broker host ties the calls; this adds what the servers and the timeline know. */
export function serveTraces({ lab, timeline, root, isLogOn }: Parts) {
  let saved: Trace[] | null = null;
  const savedTraces = () => (saved ??= readSavedTraces(join(root, SAVED_TRACES)));
  const openLog = async ({ needsCalls = true } = {}) => {
    const log = await lab.run.callLog();
    if (needsCalls && !isLogOn()) throw callError('call-log-off', {});
    return log;
  };
  const incidents = () => {
    const { events } = timeline.range({ from: 0, to: Date.now(), limit: MAX_EVENTS });
    const sinceStart = events.slice(events.findLastIndex(({ kind }) => kind === 'lab.start') + 1);
    return incidentsIn(sinceStart, lab.status.groups.value);
  };
  const read = async (asked: TraceStart): Promise<Trace> => {
    const kept = 'saved' in asked ? savedTraces()[asked.saved - 1] : undefined;
    if (kept !== undefined) return kept;
    const facts = factsOf(lab);
    const start = 'stream' in asked ? { account: accountOf(asked.stream, facts, lab), ...asked } : asked;
    // Play follows its message also while the log is off.
    const log = await openLog({ needsCalls: !('subject' in start) });
    const tree = await askSpans(log, start, facts, { api: lab.run.account.api, account: lab.run.cluster.accountId });
    if (tree === null) throw traceError('trace-unknown', { start });
    return traceOf(tree, incidents());
  };
  const list = async (query: TraceQuery): Promise<TraceList> => {
    const { traces, hasMore } = await (await openLog()).traces({ query, facts: factsOf(lab), incidents: incidents() });
    return { traces: [...listSaved(savedTraces(), query), ...traces], hasMore };
  };
  // The servers are seldom asked for their streams while no window is open.
  const fresh =
    <I, O>(answer: (input: I) => Promise<O>) =>
    async (input: I) => (await newAnswers(lab), answer(input));
  return serve(contract, {
    'traces.read': fresh(read),
    'traces.list': fresh(list),
    'traces.open': (start) =>
      polled(
        TRACE_EVERY_MS,
        () => read(start).catch(refusalOf),
        (value) => JSON.stringify('isOpen' in value && !value.isOpen ? { ...value, readAt: 0 } : value),
      ),
    'traces.listed': (query) => polled(LIST_EVERY_MS, () => list(query).catch(refusalOf)),
  });
}

function factsOf({ run, watch }: LabService): TraceFacts {
  const silent = new Set(watch.answers.flatMap(({ node, jsz }) => (jsz === null ? node : [])));
  const reportsOf = (areSilent: boolean) =>
    streamFactsIn(
      [...run.pollers].flatMap(([node, { monitor }]) => (silent.has(node) === areSilent ? monitor.lastAccounts : [])),
    );
  // The last report of a node that is down counts only for the streams that no other node has.
  const streams = new Map(
    [...reportsOf(true), ...reportsOf(false)].map((each) => [`${each.account} ${each.name}`, each]),
  );
  return { streams: [...streams.values()], mappings: mappingsOf(run.cluster) };
}

/** The account of the stream that a name means: Jetlab's own, unless only another has such a stream. */
function accountOf(stream: string, { streams }: TraceFacts, { run }: LabService): string {
  const accounts = streams.flatMap(({ name, account }) => (name === stream ? account : []));
  return accounts.includes(run.cluster.accountId) ? run.cluster.accountId : (accounts[0] ?? run.cluster.accountId);
}

function refusalOf(error: unknown): { message: string; help: string | null } {
  return {
    message: error instanceof Error ? error.message : String(error),
    help: isJetlabError(error) ? error.help : null,
  };
}
