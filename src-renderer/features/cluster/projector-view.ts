import type { LoadStatus } from '#broker/cluster/load/model/load.ts';
import type { RaftGroup, RaftMember } from '#broker/cluster/raft/model/raft.ts';
import type { NodeMark } from '#renderer/features/fault/index.ts';
import { count } from '#renderer/ui/figures.ts';
import type { IconName } from '#renderer/ui/Icon.tsx';
import { length } from '#renderer/ui/times.ts';
import type { NodeView, Tone } from './node-view.ts';

/** One word about a node, shown large in projector mode. */
export interface ProjectorLabel {
  word: string;
  icon: IconName;
  tone: Tone;
}

const ROLES: Partial<Record<RaftMember['role'], ProjectorLabel>> = {
  leader: { word: 'Leader', icon: 'leader', tone: 'plain' },
  follower: { word: 'Follower', icon: 'follower', tone: 'plain' },
  'catching-up': { word: 'Catching up', icon: 'catching-up', tone: 'late' },
};

/**
 * Chooses the one word to show for a node: the state of its process if that is not healthy, else a fault on the node,
 * else its role in the shown Raft group.
 *
 * @param member `none` if the shown group has no replica on this node
 */
export function projectorLabel(
  view: NodeView,
  marks: readonly NodeMark[],
  member: RaftMember | 'none' | undefined,
): ProjectorLabel {
  if (view.tone !== 'ok') return view;
  if (member === 'none') return marks[0] ?? { word: 'No replica', icon: 'minus', tone: 'plain' };
  return marks[0] ?? (member && ROLES[member.role]) ?? { ...view, tone: 'plain' };
}

/** How long the duration of an ack outage stays on screen after the acks have resumed. */
const GAP_SHOWN_MS = 8_000;

/**
 * Returns the one number about the load that projector mode shows. During and shortly after a period without acks, it
 * is that period's length. Otherwise it is the ack rate, or the total of acks once the load has ended. `null` without a
 * load.
 */
export function projectorFigure(
  load: LoadStatus | undefined,
  now: number,
): { value: string; label: string; isDown: boolean } | null {
  if (load === undefined || load.at === 'idle') return null;
  if (load.at === 'ended')
    return { value: count(load.figures.acked), label: `acked by ${load.plan.stream}`, isDown: false };
  const gap = load.gaps.at(-1);
  if (gap?.endedAt === null) {
    return { value: length(Math.max(0, now - gap.startedAt)), label: 'without an ack', isDown: true };
  }
  if (gap && now - gap.endedAt < GAP_SHOWN_MS) {
    return { value: length(gap.lengthMs), label: 'publishers waited', isDown: false };
  }
  return { value: count(Math.round(load.figures.ackedPerSecond)), label: 'acks per second', isDown: false };
}

/** The state of the group in a few words. */
export function describeGroup({ quorum, leader, replicas, members }: RaftGroup): { text: string; isDown: boolean } {
  if (!quorum.held) return { text: 'No quorum', isDown: true };
  if (leader === null) return { text: 'No leader', isDown: true };
  if (members.length < replicas) return { text: `${members.length} of ${replicas} replicas`, isDown: true };
  return { text: replicas === 1 ? '1 replica' : `${replicas} replicas`, isDown: false };
}

/**
 * Whether a group is the meta group or belongs to a stream that lessons and lectures create (`LAB_…`). Other groups
 * belong to the presenter's own streams.
 */
export function isOfClass({ kind, stream }: RaftGroup): boolean {
  return kind === 'meta' || /^(?:KV_)?LAB_/.test(stream ?? '');
}
