import { operationOfEvent } from '#broker/cluster/lab/model/node-operations.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';

/**
 * The message about an election or a lost quorum in the middle of the topology view. Values that were not measured are
 * `null`.
 */
export type Callout =
  | {
      at: 'elected';
      eventId: number;
      leader: string;
      group: string;
      electedAt: number;
      term: number | null;
      previousTerm: number | null;
      /** Time from the end of the old leader's process to the election. */
      withoutLeaderMs: number | null;
      /** How long publishers got no acks before this election restored them. */
      publishersWaitedMs: number | null;
    }
  | { at: 'electing'; group: string; since: number | null }
  | { at: 'no-quorum'; group: string; online: number; needed: number; since: number | null };

/** How long after an election the topology view keeps showing the message about it. */
const NEWS_MS = 5 * 60_000;
/** A period without acks is attributed to an election if it ends at most this long after the election. */
const GAP_SLACK_MS = 3_000;

/**
 * Returns the message to show for a group: no leader, no quorum, or its last election. The first election after the
 * lab's start is not shown, because it replaced no leader.
 */
export function viewElection(group: RaftGroup | null, events: readonly TimelineEvent[], now: number): Callout | null {
  if (!group || group.replicas < 2) return null;
  const elections = events.filter((e) => e.kind === 'leader.elected' && e.group === group.id && e.at <= now);
  const last = elections.at(-1);
  if (!group.quorum.held) {
    const since = events.findLast((e) => e.kind === 'quorum.lost' && e.group === group.id && e.at <= now)?.at ?? null;
    return { at: 'no-quorum', group: group.label, ...group.quorum, since };
  }
  if (group.leader === null) return { at: 'electing', group: group.label, since: goneSince(last, events, now) };
  if (!last || now - last.at > NEWS_MS) return null;
  const before = elections.at(-2);
  const cause = causeOf(last, events);
  if (!cause && text(last, 'from') === null && ('from' in last.facts || !before)) return null;
  const term = number(last, 'term');
  const previousTerm = number(last, 'previousTerm') ?? (before ? number(before, 'term') : null);
  return {
    at: 'elected',
    eventId: last.id,
    leader: text(last, 'leader') ?? last.node ?? group.leader,
    group: group.label,
    electedAt: last.at,
    term,
    // Drop a previous term that equals the new term: the old leader may have reported the new term before it stepped
    // down.
    previousTerm: previousTerm === term ? null : previousTerm,
    withoutLeaderMs: number(last, 'withoutLeaderMs') ?? (cause && takesLeader(cause) ? last.at - cause.at : null),
    publishersWaitedMs: number(last, 'publishersWaitedMs') ?? gapOf(last, group, events),
  };
}

/**
 * Whether an event takes a node away suddenly, so that the Raft groups it led have no leader until an election. Lame
 * duck mode does not count, because the node hands over its leadership first.
 */
function takesLeader({ kind }: TimelineEvent): boolean {
  const operation = operationOfEvent(kind);
  if (operation === null) return kind === 'node.crashed';
  return operation.leavesGroups && operation.after !== 'lame-duck';
}

function causeOf(event: TimelineEvent, events: readonly TimelineEvent[]): TimelineEvent | null {
  return event.causeId === null ? null : (events.find((e) => e.id === event.causeId) ?? null);
}

function goneSince(last: TimelineEvent | undefined, events: readonly TimelineEvent[], now: number): number | null {
  if (!last) return null;
  const leader = text(last, 'leader') ?? last.node;
  const gone = events.findLast((e) => takesLeader(e) && e.node === leader && e.at >= last.at && e.at <= now);
  return gone?.at ?? null;
}

/** Returns how long the stream's publishers got no acks around this election; `null` if no such period has ended. */
function gapOf(election: TimelineEvent, group: RaftGroup, events: readonly TimelineEvent[]): number | null {
  if (group.kind !== 'stream') return null;
  const gap = events.findLast(
    (e) =>
      e.kind === 'publish.gap' &&
      e.endedAt !== null &&
      (e.group === null || e.group === group.id) &&
      e.at <= election.at &&
      e.endedAt >= election.at &&
      e.endedAt - election.at <= GAP_SLACK_MS,
  );
  return gap?.endedAt == null ? null : gap.endedAt - gap.at;
}

function text(event: TimelineEvent, name: string): string | null {
  const value = event.facts[name];
  return typeof value === 'string' && value !== '' ? value : null;
}

function number(event: TimelineEvent, name: string): number | null {
  const value = event.facts[name];
  return typeof value === 'number' ? value : null;
}
