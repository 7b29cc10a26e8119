import type { NodeName } from '../../lab/model/node.ts';
import type { GroupReport } from './raft-view.ts';

/** A sample of the position of a group's leader at one moment. Followers are compared with these samples. */
export interface ProgressSample {
  /** Milliseconds since the epoch, by the server's clock. */
  time: number;
  /**
   * The leader's position: the last sequence for a stream, and the committed Raft index for the meta group and for
   * consumers.
   */
  reached: number;
  /** The number of messages if the group is a stream; 0 for other groups. */
  messages: number;
}

export interface Progress {
  /** How much the member lacks: messages for a stream, log entries for other groups. `null` if unknown. */
  behind: number | null;
  /** Percentage of the leader's data, always below 100 while something is missing. */
  percent: number | null;
  inStep: boolean;
}

/** How many milliseconds a follower may lag and still be up to date, because entries need time to arrive. */
const TRAVEL_MS = 300;
const MARKS_APART_MS = 300;
const MAX_MARKS = 8;

/**
 * Appends the leader's current progress to the earlier samples (`marks`, oldest first). Appends nothing if the newest
 * sample is less than `MARKS_APART_MS` old.
 */
export function marksAfter(marks: readonly ProgressSample[], leader: GroupReport | null): readonly ProgressSample[] {
  const newest = marks.at(-1);
  if (leader === null || (newest !== undefined && leader.at < newest.time + MARKS_APART_MS)) return marks;
  const mark = sampleOf(leader);
  return mark === null ? marks : [...marks, mark].slice(-MAX_MARKS);
}

/**
 * Returns how far a member is behind its leader. Uses the member's own figures, because the `current` flag that the
 * leader reports is not reliable: it has been seen to be true for a damaged replica with half of the messages.
 *
 * The leader and the member answer at slightly different times, so under load a healthy follower seems to be behind. A
 * member therefore counts as up to date if it has what the leader had a moment before the member answered.
 *
 * @param own the member's own answer; `null` if a ready member does not have the asset
 */
export function progressOf(
  leader: GroupReport,
  own: GroupReport | null,
  node: NodeName,
  marks: readonly ProgressSample[],
): Progress {
  if (own === null) return { behind: leader.stored?.messages ?? null, percent: 0, inStep: false };
  const isCalledCurrent = leader.replicas.find((replica) => replica.name === node)?.current ?? false;
  const due = marks.findLast((mark) => mark.time <= own.at - TRAVEL_MS) ?? null;
  if (leader.stored && own.stored) return storedProgress(leader.stored, own.stored, due, isCalledCurrent);
  if (leader.raft && own.raft) {
    const { committed } = leader.raft;
    const { applied } = own.raft;
    if (applied >= needed(due, committed, isCalledCurrent)) return IN_STEP;
    return { behind: committed - applied, percent: share(applied, committed), inStep: false };
  }
  return { behind: null, percent: null, inStep: isCalledCurrent };
}

const IN_STEP: Progress = { behind: 0, percent: 100, inStep: true };

function storedProgress(
  leader: NonNullable<GroupReport['stored']>,
  own: NonNullable<GroupReport['stored']>,
  due: ProgressSample | null,
  isCalledCurrent: boolean,
): Progress {
  if (own.last < needed(due, leader.last, isCalledCurrent)) {
    const span = leader.last - Math.max(leader.first, 1) + 1;
    const behind = leader.last - own.last;
    return { behind: Math.min(behind, Math.max(span, 1)), percent: share(span - behind, span), inStep: false };
  }
  const isQuiet = due !== null && due.reached === leader.last && due.messages === leader.messages;
  const holes = leader.messages - own.messages;
  if (isQuiet && leader.comparable && own.comparable && own.first <= leader.first && holes > 0) {
    return { behind: holes, percent: share(own.messages, leader.messages), inStep: false };
  }
  return IN_STEP;
}

/**
 * Returns the sequence or Raft index that a member must have reached to count as up to date. That is the leader's
 * position in `due`, an earlier sample, but at most `now`, the leader's position at this poll. `isCalledCurrent` is the
 * leader's `current` flag for the member. It is used only if there is no sample, because a busy leader reports healthy
 * followers as not current.
 */
function needed(due: ProgressSample | null, now: number, isCalledCurrent: boolean): number {
  if (due === null) return isCalledCurrent ? 0 : now;
  return Math.min(due.reached, now);
}

function sampleOf(leader: GroupReport): ProgressSample | null {
  const time = leader.at;
  if (leader.stored) return { time, reached: leader.stored.last, messages: leader.stored.messages };
  if (leader.raft) return { time, reached: leader.raft.committed, messages: 0 };
  return null;
}

function share(done: number, of: number): number {
  if (of <= 0) return 0;
  return Math.min(99, Math.max(0, Math.floor((100 * done) / of)));
}
