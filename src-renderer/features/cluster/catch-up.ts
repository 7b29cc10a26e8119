import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';

export interface CatchUp {
  node: string;
  leader: string | null;
  behind: number | null;
  /** The progress from 0 to 1; `null` if it is not known. */
  share: number | null;
  /** `true` when the group needs this member for its quorum, so that acks wait for it. */
  acksWait: boolean;
}

/** Returns the catch-up state of the group's member that is furthest behind; `null` if no member is catching up. */
export function viewCatchUp(group: RaftGroup | null): CatchUp | null {
  if (!group) return null;
  const late = group.members
    .filter((m) => m.role === 'catching-up')
    .toSorted((a, b) => (b.behind ?? 0) - (a.behind ?? 0))[0];
  if (!late) return null;
  return {
    node: late.node,
    leader: group.leader,
    behind: late.behind,
    share: late.percent === null ? null : late.percent / 100,
    acksWait: group.leader !== null && group.quorum.online === group.quorum.needed && group.quorum.needed > 1,
  };
}

/** How far a member is behind at one moment. */
export interface BehindSample {
  at: number;
  behind: number;
}

/** The time span over which the catch-up rate is measured. */
const PACE_MS = 5_000;

/** Adds a sample and keeps only those of the last seconds. Starts over if the member has fallen further behind. */
export function withSample(samples: readonly BehindSample[], next: BehindSample): BehindSample[] {
  const last = samples.at(-1);
  if (last && next.behind > last.behind) return [next];
  return [...samples.filter((s) => next.at - s.at <= PACE_MS), next];
}

/** Returns the milliseconds left at the measured rate; `null` while no rate is known. */
export function timeLeft(samples: readonly BehindSample[]): number | null {
  const first = samples[0];
  const last = samples.at(-1);
  if (!first || !last || last.at - first.at < 500) return null;
  const perMs = (first.behind - last.behind) / (last.at - first.at);
  return perMs > 0 ? last.behind / perMs : null;
}
