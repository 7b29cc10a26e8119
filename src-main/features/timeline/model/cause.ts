import { operationOfEvent, NODE_OPERATIONS } from '#broker/cluster/lab/model/node-operations.ts';
import { kindInfo, type EventKind } from '#features/event/model/event-kinds.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import {
  isAbout,
  isMemberChange,
  lastsUntil,
  leaves,
  momentsOf,
  nodesOf,
  parts,
  partsClients,
  stepsDown,
  stopsAll,
} from './cause-tables.ts';

/**
 * Finds the cause of an event among the earlier ones. `RULES` has a rule for each kind of event that can have a cause.
 */
type Rule = (effect: TimelineEvent, earlier: readonly TimelineEvent[]) => TimelineEvent | null;

/**
 * The id of the event that caused `effect`, or `null` if no rule proves one. Jetlab does not guess.
 *
 * - `leader.elected`: what removed the former leader (`facts.from`) from the group, or the stepdown of the group
 * - `publish.gap`: what happened to the leader of the stream, or to the node the client was on, at the gap's start; or
 *   the sleep of the computer
 * - `program.gap`: a fault that hit a message of this program at that time, or the same as for `publish.gap`
 * - `quorum.lost`: what most recently stopped or cut off a member
 * - `node.ready`: what started or resumed the node; `node.starting`: its crash; `node.stopped`: lame duck mode
 *
 * A partition between servers affects the nodes on both sides, at its start and again at its end. Elections, gaps and
 * lost quorums are caused only by actions, faults, crashes and sleep, which have no cause themselves, so causes never
 * form a cycle. A cause never comes after its effect or, if the effect is a span, after the end of that span.
 *
 * @param earlier the known events in any order; can include `effect` itself or later ones
 */
export function causeOf(effect: TimelineEvent, earlier: readonly TimelineEvent[]): number | null {
  const rule = Object.hasOwn(RULES, effect.kind) ? RULES[effect.kind] : undefined;
  if (rule === undefined) return null;
  const others = earlier.filter((event) => event.id !== effect.id && !isRefused(event));
  return rule(effect, others)?.id ?? null;
}

const RULES: Partial<Record<EventKind, Rule>> = {
  'leader.elected': causeOfElection,
  'publish.gap': causeOfGap,
  'program.gap': (effect, earlier) => tripOf(effect, earlier) ?? causeOfGap(effect, earlier),
  'quorum.lost': causeOfLostQuorum,
  'node.ready': (effect, earlier) => startOf(effect, earlier),
  'node.starting': (effect, earlier) => newest(earlier, (e) => e.kind === 'node.crashed' && precedes(e, effect)),
  'node.stopped': (effect, earlier) => newest(earlier, (e) => isLameDuck(e) && precedes(e, effect)),
};

/**
 * The longest time between an event and an election that it caused. An election after a crash takes 4 to 9 s, so a much
 * later election has another cause.
 */
const ELECTION_WITHIN_MS = 15_000;
/**
 * A gap in acks is measured from the last ack, so at a low message rate it can seem to start before the fault that
 * caused it. This is the maximum time by which a gap may start before its cause.
 */
const GAP_LEAD_MS = 1_500;

function causeOfElection(effect: TimelineEvent, earlier: readonly TimelineEvent[]): TimelineEvent | null {
  const from = effect.facts['from'];
  const last = newest(earlier, (e) => isElectionOf(e, effect.group) && e.at <= effect.at);
  // Find the former leader's last shutdown, because a partition before that shutdown cannot be the cause. The shutdown
  // need not be a user's action: Jetlab also restarts nodes itself, for example after the rescue of a region.
  const shut = newest(earlier, (e) => isShutdownOf(e, from) && e.at <= effect.at);
  return newest(earlier, (event) => {
    const moment = freshMoment(event, effect.at);
    if (moment === null || (last !== null && last.at > moment)) return false;
    if (parts(event) && shut !== null && shut.at > moment) return false;
    if (stepsDown(event)) return isAbout(event, effect.group);
    return (leaves(event) || parts(event)) && typeof from === 'string' && nodesOf(event).includes(from);
  });
}

function causeOfGap(effect: TimelineEvent, earlier: readonly TimelineEvent[]): TimelineEvent | null {
  const end = effect.endedAt ?? Infinity;
  const near = earlier.filter((event) => {
    const isDuring = isMemberChange(event) && event.at <= effect.at && effect.at <= lastsUntil(event);
    if (!isDuring && !momentsOf(event).some((at) => at >= effect.at - GAP_LEAD_MS && at <= end)) return false;
    if (stopsAll(event)) return true;
    if (stepsDown(event)) return isAbout(event, effect.group);
    if (partsClients(event)) return nodesOf(event).includes(String(effect.facts['node']));
    return (
      (leaves(event) || parts(event)) && nodesOf(event).some((node) => carriesLoad(node, event.at, effect, earlier))
    );
  });
  const distance = (event: TimelineEvent) => Math.min(...momentsOf(event).map((at) => Math.abs(at - effect.at)));
  return near.toSorted((a, b) => distance(a) - distance(b) || a.id - b.id)[0] ?? null;
}

function tripOf({ at, facts }: TimelineEvent, earlier: readonly TimelineEvent[]): TimelineEvent | null {
  return newest(earlier, (event) => {
    const isOnIt = event.kind.startsWith('fault.program.') && event.facts['program'] === facts['program'];
    return isOnIt && event.at <= at + GAP_LEAD_MS && (event.endedAt ?? Infinity) >= at;
  });
}

/**
 * Whether the publisher that had the gap depended on this node at the time `at`: the node led the stream, or the
 * publisher was connected to it.
 */
function carriesLoad(node: string, at: number, gap: TimelineEvent, earlier: readonly TimelineEvent[]): boolean {
  if (gap.facts['leader'] === node || gap.facts['node'] === node) return true;
  const elections = earlier.filter((item) => isElectionOf(item, gap.group));
  const next = oldest(elections, (candidate) => candidate.at >= at);
  if (next !== null) return next.facts['from'] === node;
  const last = newest(elections, (candidate) => candidate.at <= at);
  const begun = newest(earlier, (candidate) => startsLab(candidate) && candidate.at <= at);
  return last !== null && last.node === node && (begun === null || begun.at <= last.at);
}

function causeOfLostQuorum(effect: TimelineEvent, earlier: readonly TimelineEvent[]): TimelineEvent | null {
  const took = newest(earlier, (event) => {
    const isFresh = event.at <= effect.at && effect.at - event.at <= ELECTION_WITHIN_MS;
    return isFresh && (leaves(event) || parts(event)) && nodesOf(event).some((node) => isMember(node, effect));
  });
  if (took === null || parts(took)) return took;
  const isBack = nodesOf(took).every((node) =>
    earlier.some((e) => e.kind === 'node.ready' && e.node === node && e.at > took.at && e.at <= effect.at),
  );
  return isBack ? null : took;
}

/**
 * Returns the latest moment, up to `at`, at which the event could have triggered an election that happened at `at`;
 * `null` if that moment is too long ago or the event came later.
 */
function freshMoment(event: TimelineEvent, at: number): number | null {
  if (event.at > at) return null;
  const moments = [...momentsOf(event), Math.min(lastsUntil(event), at)].filter((moment) => moment <= at);
  const latest = Math.max(...moments);
  return at - latest <= ELECTION_WITHIN_MS ? latest : null;
}

/**
 * Whether the node is a member of the event's Raft group. Events in old timelines do not list the members. Those labs
 * had three nodes, so every node was a member of a group with three replicas.
 */
function isMember(node: string, effect: TimelineEvent): boolean {
  const { members, replicas } = effect.facts;
  if (typeof members === 'string') return members.split(' ').includes(node);
  return effect.group === 'meta' || (typeof replicas === 'number' && replicas >= 3);
}

function startOf(effect: TimelineEvent, earlier: readonly TimelineEvent[]): TimelineEvent | null {
  const start = newest(
    earlier,
    (event) => event.at <= effect.at && (startsNode(event, effect.node) || startsLab(event)),
  );
  if (start === null) return null;
  const isUsedUp = earlier.some((e) => endsStart(e) && e.node === effect.node && e.at > start.at && e.at <= effect.at);
  return isUsedUp ? null : start;
}

function startsLab({ kind }: TimelineEvent): boolean {
  return kindInfo(kind).startsLab === true;
}

function startsNode(event: TimelineEvent, node: string | null): boolean {
  if (isMemberChange(event)) return node !== null && event.facts['newNode'] === node;
  const then = operationOfEvent(event.kind)?.after;
  return event.node === node && (then === 'starting' || then === 'up' || event.kind === 'node.starting');
}

/**
 * Whether the event shows that a node is no longer starting: it is ready, has crashed or was stopped. Later events are
 * then not attributed to that start.
 */
function endsStart({ kind }: TimelineEvent): boolean {
  return kind === 'node.ready' || kind === 'node.crashed' || operationOfEvent(kind)?.after === 'down';
}

function isLameDuck({ kind }: TimelineEvent): boolean {
  return operationOfEvent(kind) === NODE_OPERATIONS['lame-duck'];
}

function isShutdownOf({ node, facts }: TimelineEvent, leader: unknown): boolean {
  return facts['advisory'] === 'server-shutdown' && node === leader;
}

function isElectionOf(event: TimelineEvent, group: string | null): boolean {
  return event.kind === 'leader.elected' && group !== null && event.group === group;
}

/** Whether `event` is about the same node as `effect`, and not later. */
function precedes(event: TimelineEvent, effect: TimelineEvent): boolean {
  return event.node !== null && event.node === effect.node && event.at <= effect.at;
}

/** Whether the event is a refused action, which has the severity `late` on the timeline and changed nothing. */
function isRefused(event: TimelineEvent): boolean {
  return event.lane === 'actions' && event.severity === 'late';
}

function newest(events: readonly TimelineEvent[], fits: (event: TimelineEvent) => boolean): TimelineEvent | null {
  return events.filter(fits).reduce<TimelineEvent | null>((best, e) => (best && isBefore(e, best) ? best : e), null);
}

function oldest(events: readonly TimelineEvent[], fits: (event: TimelineEvent) => boolean): TimelineEvent | null {
  return events.filter(fits).reduce<TimelineEvent | null>((best, e) => (best && !isBefore(e, best) ? best : e), null);
}

function isBefore(a: TimelineEvent, b: TimelineEvent): boolean {
  return a.at < b.at || (a.at === b.at && a.id < b.id);
}
