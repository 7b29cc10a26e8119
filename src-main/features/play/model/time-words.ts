import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { rateText } from '#features/design/model/system/drawing.ts';
import type { PlayTimes, Requests, Stage, TimeLimit, Way } from './times.ts';

/** A `within` is kept if no more than this share of the messages take longer. */
const MAX_LATE = 0.01;

/** Sentences about the limits of time that a design has broken, and about callers that a replier has kept waiting. */
export function brokenTimes({ limits, requests }: PlayTimes): string[] {
  return [
    ...limits.filter(({ late, of }) => late > of * MAX_LATE).map(describeLimit),
    ...requests.filter(({ tooSlow }) => tooSlow > 0).map(describeTimeouts),
  ];
}

/** Sentences about the times that break nothing: the fastest growing backlog, other timeouts, and the longest chain. */
export function timeRemarks({ stages, ways, requests }: PlayTimes): string[] {
  const [behind] = stages
    .filter(({ growthPerSecond }) => growthPerSecond > 0)
    .toSorted((a, b) => b.growthPerSecond - a.growthPerSecond);
  const [stalled] = stages
    .filter(({ stalledMs }) => stalledMs)
    .toSorted((a, b) => Number(b.stalledMs) - Number(a.stalledMs));
  const chain = ways.find(({ isChain }) => isChain);
  return [
    ...(stalled
      ? [
          `${stalled.service} handles nothing: the oldest of ${formatCountOf(stalled.backlog, 'message')} has waited ${formatLength(stalled.stalledMs)}.`,
        ]
      : behind
        ? [describeLag(behind, stages)]
        : []),
    ...requests
      .filter(({ timedOut, tooSlow }) => timedOut > 0 && tooSlow === 0)
      .slice(0, 1)
      .map(describeTimeouts),
    ...(chain
      ? [`${nameOfWay(chain)} takes ${formatLength(chain.totalMs.median)}, p99 ${formatLength(chain.totalMs.p99)}.`]
      : []),
  ];
}

/** "api to mailer". */
export function nameOfWay({ from, subject, to }: Way): string {
  return `${from ?? subject} to ${to}`;
}

/** What the backlog of a stage does, in a few words: "grows by 6/s". Empty if it has none to speak of. */
export function describeBacklog({ backlog, growthPerSecond: growth, drainMs }: Stage): string {
  if (growth < 0) return `drains in ${formatLength(drainMs)}`;
  const drains = drainMs === null ? '' : `${formatLength(drainMs)} of work`;
  if (growth > 0) return [`grows by ${rateText(growth)}`, drains].filter(Boolean).join(', ');
  return backlog > 0 && Number(drainMs) >= 1_000 ? `stays, ${drains}` : '';
}

/** What the callers of a request have got: "812 answered in 3 ms, p99 9 ms; 2 timed out". */
export function describeRequests({ answered, failed, timedOut, replyMs }: Requests): string {
  const time = replyMs === null ? '' : ` in ${formatLength(replyMs.median)}, p99 ${formatLength(replyMs.p99)}`;
  return `${formatCount(answered)} answered${time}; ${formatCount(timedOut)} timed out${failed > 0 ? `; ${formatCount(failed)} failed` : ''}`;
}

/** A stage can fall behind because its replier lacks instances, or only while another stage catches up. */
function describeLag(behind: Stage, stages: readonly Stage[]): string {
  const { service, growthPerSecond, handledPerSecond, instancesNeeded } = behind;
  const short = [behind, ...stages].find((stage) => Number(stage.instancesNeeded) > stage.instances);
  const rate = rateText(growthPerSecond);
  if (instancesNeeded === null || handledPerSecond === 0) return `${service} falls behind by ${rate}.`;
  if (short === undefined) return `The backlog of ${service} grows by ${rate}.`;
  const needed = formatCountOf(short.instancesNeeded ?? 0, 'instance');
  return `${service} falls behind by ${rate}: ${short.service === service ? 'it' : short.service} needs ${needed}.`;
}

function describeLimit({ subject, withinMs, late, of }: TimeLimit): string {
  return `${formatCount(late)} of ${formatCountOf(of, 'message')} of ${subject} ${late === 1 ? 'was' : 'were'} not handled within ${formatLength(withinMs)}.`;
}

function describeTimeouts({ subject, timeoutMs, answered, failed, timedOut }: Requests): string {
  return `${formatCount(timedOut)} of ${formatCountOf(answered + failed + timedOut, 'request')} on ${subject} timed out after ${formatLength(timeoutMs)}.`;
}
