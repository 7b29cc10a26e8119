import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { History } from '../history/history.ts';
import { assembleHistory } from './assemble-history.ts';
import { subjectsOf } from './client-jobs.ts';
import { judge } from './conditions.ts';
import type { RunState } from './run-state.ts';

/** Time limit for the replicas to get up to date. An experiment can raise it with `limits.whole`. */
export const WHOLE_MS = 30_000;
const LATE_MS = 2_000;
/** Time limit for consumers to finish after the last message. */
const IDLE_MS = 15_000;
/** How long the end of an experiment waits for the proof of a fault that has none yet. */
const PROOF_MS = 60_000;
/** How long the end of an experiment waits for proof that the lab has recovered from the faults. */
const HEALED_MS = 35_000;

/**
 * Clears the remaining faults, and waits until the replicas are up to date and the recovery from each fault is checked.
 * Each wait has a time limit.
 */
export async function makeWhole(run: RunState): Promise<void> {
  const { tracker, file } = run.o;
  tracker.finish('Clear faults, wait until every replica is up to date');
  // Waits for pending proofs first. A fault that is cleared before its proof is found would count as not proved.
  await run.while(() => !run.isOver && run.faults.records.some(({ proof }) => proof.state === 'pending'), PROOF_MS);
  await run.healAll();
  await wholeWithin(run, Math.max(file.limits.whole ?? 0, WHOLE_MS));
  await run.while(() => run.faults.isPending, HEALED_MS);
  tracker.finished(run.watch.wholeness.evidence);
}

/**
 * Stops the publishers, waits until the replicas are up to date and the consumers are idle, and then stops the
 * consumers.
 */
export async function stopLoad(run: RunState): Promise<void> {
  const { tracker, file } = run.o;
  tracker.finish('Stop load');
  await run.clients?.stopPublishing();
  // Waits only briefly if the replicas already failed to get up to date under load. The verdict reports that failure.
  const hadItsTime = run.wholeAgainAt === null && run.faults.records.length > 0;
  await wholeWithin(run, hadItsTime ? LATE_MS : WHOLE_MS);
  const isIdle = (name: string): boolean => judge({ consumer: name, is: 'idle' }, run.facts(0)).holds;
  await run.while(() => !file.consumers.every(({ name }) => isIdle(name)), IDLE_MS);
  run.clients?.stopConsuming();
  tracker.finished(`${formatCountOf(run.acked, 'message')} acked, none in flight`);
}

/** Reads the stream from each node, and combines that with the clients' records into the history that is judged. */
export async function readHistory(run: RunState, nodes: NodeName[]): Promise<History> {
  const { tracker, file, runId } = run.o;
  const { clients, watch, faults } = run;
  if (!clients) throw new Error('the clients were never started');
  tracker.finish('Read the stream from every replica');
  const own = watch.replicaReports;
  const replicas = await clients.readBack(nodes, subjectsOf(file));
  const records = await clients.handOver();
  faults.close();
  const counts = replicas.map(({ node, stored }) => `${node} ${formatCount(stored.length)}`);
  tracker.finished(`${counts.join(', ')} messages`);
  return assembleHistory(file, own, {
    runId,
    startedAt: run.startedAt,
    lengthMs: run.clock(),
    ...records,
    replicas,
    created: watch.created,
    floors: watch.floors,
    faults: faults.records,
    assertions: run.assertions,
    brokenOff: run.brokenOff,
    wholeAgainAt: run.wholeAgainAt,
    stalls: run.stalls,
  });
}

async function wholeWithin(run: RunState, ms: number): Promise<void> {
  const since = run.clock();
  await run.while(() => {
    const { isWhole, evidence } = run.watch.wholenessSince(since);
    if (isWhole) run.noteWhole();
    else run.o.tracker.stepSees(evidence);
    return !isWhole;
  }, ms);
}
