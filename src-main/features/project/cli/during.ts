import { existsSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { isJetlabError } from '#basics/errors/errors.ts';
import { pollUntil } from '#basics/node/wait/index.ts';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { ExperimentRun, StartCheck } from '#broker/experiment/model/experiment.ts';
import type { Cli } from '#cli/cli.ts';
import { confirmExperiment } from '#cli/confirm-stop.ts';
import { pollLab, valueOf, type Lab } from '#cli/lab.ts';
import { readTextFile } from '#cli/text-file.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import type { RequestOutcome } from '../model/request/outcome.ts';
import type { RequestFile } from '../model/request/request-file.ts';
import { isNamedBy, isReachedBy, patternOf } from '../model/request/used-streams.ts';
import { callOther, valueOfOther } from '../service/call-other.ts';
import { commonNode, hitOf, hitsClientLink, type Hit, type Led } from './fault-hits.ts';

/** The pause after a round that failed. A refusal comes at once, so an outage would give thousands of equal results. */
const RETRY_MS = 100;
const ELECTION = { timeoutMs: 15_000, everyMs: 250 };

/** The outcome of an experiment that ran while the project's requests were being sent. */
export interface ExperimentEnd extends Pick<ExperimentRun, 'name' | 'verdict' | 'steps' | 'findings' | 'failure'> {
  /** Whether Ctrl C ended the experiment early. */
  isInterrupted: boolean;
  /** The time of the slowest round of requests during the experiment. */
  longestRoundMs: number;
  /** The titles of its faults, such as "n2 killed". */
  faults: string[];
  /** Whether a fault was set on a link. The link resets its connections when such a fault ends. */
  hasLinkFault: boolean;
  /** The client link through which the requests connected; `null` if no fault is aimed at one. */
  clientLink: { node: NodeName | null; isHit: boolean } | null;
  /** The streams that the requests use. */
  streams: Hit[];
  /** The leaders of the consumers that the requests' expectations name. A name has the form `STREAM/CONSUMER`. */
  consumers: Hit[];
}

/**
 * Runs an experiment, and calls `round` repeatedly until it ends. First moves the leaders of the requests' streams and
 * those of the experiment to one node, so that a fault on "the leader" hits them all.
 *
 * @param round sends each request once. The first round comes before the experiment, and shows which streams they use
 */
export async function duringExperiment(
  lab: Lab,
  cli: Cli,
  { experiment, confirm, warn }: { experiment: string; confirm: string | undefined; warn: (text: string) => void },
  requests: readonly RequestFile[],
  round: (isByLink: boolean) => Promise<RequestOutcome[]>,
): Promise<ExperimentEnd> {
  const file = /\.ya?ml$/i.test(experiment) ? experiment : `${experiment}.yaml`;
  const { text } = existsSync(file)
    ? { text: readTextFile(file) }
    : await callOther<{ text: string }>(lab.host, 'experiment.read', { file, from: 'catalogue' });
  const { aims, warnings } = await callOther<StartCheck>(lab.host, 'experiment.checkStart', { text, confirm });
  for (const warning of warnings) warn(warning);
  const named = (await namedStreams(lab, cli, requests)).map(({ name }) => name);
  await confirmExperiment(lab, cli, { text, confirm }, named);
  const first = await round(false);
  // The requests can have created a stream.
  await pollLab(lab, cli);
  const all = await valueOf(lab, 'stream.list', null);
  const used = all.filter((stream) => isNamedBy(stream, requests) || isReachedBy(stream, first));
  const inMemory = used.flatMap(({ name, storage }) => (storage === 'memory' && !named.includes(name) ? name : []));
  if (inMemory.length > 0) await confirmExperiment(lab, cli, { text, confirm }, inMemory);
  const consumers = await consumerLeaders(lab, requests);
  const leader = commonNode(used, consumers, aims.node);
  const streams = await moveLeaders(lab, used, leader);
  const peers = used.find(({ replicas }) => replicas.length > 1 && replicas.includes(leader ?? ''))?.replicas ?? [];
  const link =
    aims.clientLink && (await lab.host.call('publish.connectByLink', { node: aims.clientLink.node ?? leader }));
  const startedAt = Date.now();
  const faults = new Map<string, Injection>();
  const stop = lab.host.watch('fault.injections', null, (active) => {
    for (const fault of active) if (fault.startedAt >= startedAt) faults.set(fault.id, fault);
  });
  const { runId } = await callOther<{ runId: string }>(lab.host, 'experiment.start', { text, leader, peers, confirm });
  let isOver = false;
  const over = valueOfOther<{ at: string; run: ExperimentRun }>(
    lab.host,
    'experiment.status',
    ({ at, run }) => at === 'run' && run.runId === runId && run.at === 'ended',
  ).finally(() => (isOver = true));
  let isInterrupted = false;
  void cli.interrupt.requested().then(async () => {
    isInterrupted = true;
    cli.out.remark('Stopping the experiment. Press Ctrl C again to leave without the results.');
    // Ignore the error, because the experiment may just have ended by itself.
    await callOther(lab.host, 'experiment.stop', null).catch(() => undefined);
  });
  const later = new Set<StreamSummary>();
  let longestRoundMs = 0;
  do {
    const beganAt = performance.now();
    const outcomes = await round(link !== null);
    longestRoundMs = Math.max(longestRoundMs, performance.now() - beganAt);
    for (const stream of all) if (!used.includes(stream) && isReachedBy(stream, outcomes)) later.add(stream);
    if (outcomes.some(({ isMet }) => !isMet)) await delay(RETRY_MS);
  } while (!isOver && !isInterrupted);
  const { name, verdict, steps, findings, failure } = (await Promise.race([over, lab.lost]).finally(stop)).run;
  const withHit = (own: Led) =>
    hitOf([...faults.values()], own, all.find((one) => one.name === own.name.split('/')[0])?.replicas ?? []);
  return {
    name,
    verdict,
    steps,
    findings,
    failure,
    isInterrupted,
    longestRoundMs,
    faults: [...faults.values()].map(({ title }) => title),
    hasLinkFault: [...faults.values()].some(({ recipe }) => recipe.kind.startsWith('link.')),
    clientLink: link && { ...link, isHit: hitsClientLink([...faults.values()], link.node) },
    streams: [...streams, ...later].map(withHit),
    consumers: consumers.map(withHit),
  };
}

/** Returns the streams that the requests name. Waits for their leaders, as after an earlier experiment. */
function namedStreams(lab: Lab, cli: Cli, requests: readonly RequestFile[]): Promise<StreamSummary[]> {
  const read = async () => {
    await pollLab(lab, cli);
    return (await valueOf(lab, 'stream.list', null)).filter((stream) => isNamedBy(stream, requests));
  };
  return pollUntil(read, (streams) => streams.every(({ leader }) => leader !== null), ELECTION);
}

/** Moves the leaders of the streams to a node, and returns them. A stream without a replica there keeps its leader. */
function moveLeaders({ host }: Lab, used: readonly StreamSummary[], leader: NodeName | undefined) {
  const moved = used.map(async ({ name, replicas, leader: own }) => {
    if (leader === undefined || own === leader || !replicas.includes(leader)) return { name, leader: own };
    const { to } = await host.call('raft.stepDown', { group: streamGroupId(name), preferred: leader });
    return { name, leader: to };
  });
  return Promise.all(moved);
}

/** Returns the leaders of the consumers that the requests name. Skips those that do not exist yet. */
async function consumerLeaders({ host }: Lab, requests: readonly RequestFile[]) {
  const named = requests.flatMap(({ steps, variables }) =>
    steps
      .flatMap(({ expect }) => expect?.consumers ?? [])
      .map(({ stream, consumer }) => ({ stream: patternOf(stream, variables), name: patternOf(consumer, variables) })),
  );
  const leaders = [...new Map(named.map((key) => [`${key.stream}/${key.name}`, key]))].map(async ([name, key]) => {
    try {
      return [{ name, leader: (await host.call('consumer.get', key)).cluster.leader }];
    } catch (error) {
      // Ignore a consumer that cannot be read, because the expectation that names it reports that error.
      if (isJetlabError(error)) return [];
      throw error;
    }
  });
  return (await Promise.all(leaders)).flat();
}
