import { compareVersions } from '#basics/nats/config-field.ts';
import { formatFew } from '#basics/text/count.ts';
import { REFILL } from './format.ts';
import type { MemberChange, PlannedGroup } from './member-change.ts';
import { PlanChecks } from './plan-checks.ts';
import { inOrder, sealedWithNewReplica, streamIdOf, withSmallConsumers } from './plan-groups.ts';
import { nodeOfChange, type Draft, type PlanInput } from './plan-input.ts';
import type { Survey } from './survey.ts';

/** The first version that can evacuate a server, and that reports its moves under `cluster.desired`. */
export const EVACUATE_SINCE = '2.15.0';
/** The first version whose step-down request can name the next leader. */
export const PREFERRED_LEADER_SINCE = '2.11.0';
/** Before this version, a new replica of a sealed stream refuses the messages in the Raft log, and stays empty. */
const COPIES_SEALED_SINCE = '2.12.0';

/**
 * Adds to a draft plan the risks that come from servers older than `EVACUATE_SINCE`.
 *
 * @throws JetlabError `member-change-impossible` if these servers would damage a stream, or could not finish its move
 */
export function forOlderServers(draft: Draft, change: MemberChange, input: PlanInput): Draft {
  const { survey, version } = input;
  if (compareVersions(version, EVACUATE_SINCE) >= 0) return draft;
  const checks = new PlanChecks(change, input);
  const node = nodeOfChange(change) ?? '';
  const isConnected = survey.connected.includes(node);
  const notes = [...(draft.notes ?? [])];

  const sealed = sealedWithNewReplica(survey, draft.groups).join(', ');
  if (sealed !== '' && compareVersions(version, COPIES_SEALED_SINCE) < 0) {
    const reason = `nats-server ${version} can leave a new replica of a sealed stream empty: ${sealed}`;
    const wayOut = 'Upgrade the nodes to 2.12 or later first, or back the stream up and delete it.';
    // The replica of a node that is gone is lost anyway, so the plan only warns.
    if (isConnected) throw checks.impossible(reason, wayOut);
    notes.unshift(`${reason}. ${wayOut}`);
  }

  if (change.kind === 'add') return { ...draft, notes: [...notes, ...describeFilling(survey, draft.groups, version)] };
  if (isConnected && change.kind !== 'remove') {
    requireNoStuckMove(checks, survey, draft.groups);
    const single = draft.groups
      .filter(({ kind, replicas, outcome }) => kind === 'consumer' && replicas === 1 && outcome === 'moves')
      .map(({ label }) => label);
    if (single.length > 0)
      notes.push(
        `On nats-server ${version}, a move can reset a consumer of one replica to the start: ${formatFew(single)}.`,
      );
    return { ...draft, notes };
  }
  const groups = withSmallConsumers(survey, draft.groups, node);
  const small = groups.filter((group) => !draft.groups.includes(group)).map(({ label }) => label);
  if (small.length > 0)
    notes.push(`To keep the position of ${formatFew(small)}, first give each as many replicas as its stream.`);
  return { ...draft, groups, notes };
}

/**
 * Returns warnings about how older servers add missing replicas when a node joins. They try only once to place the
 * replicas on the new node, so they can skip a stream. And when a stream does get a new replica, they give each of its
 * durable consumers a replica on every member of the stream, which can reset the consumer's position.
 */
function describeFilling(survey: Survey, groups: readonly PlannedGroup[], version: string): string[] {
  if (groups.length === 0) return [];
  const filled = groups.map(({ id }) => id);
  const small = inOrder(survey)
    .filter((group) => group.isDurable && !filled.includes(group.id) && filled.includes(streamIdOf(group)))
    .map(({ label }) => label);
  return [
    `nats-server ${version} can skip a stream, above all one that has been moved. ${REFILL}`,
    ...(small.length === 0
      ? []
      : [`It can also move a consumer with fewer replicas, and reset its position: ${formatFew(small)}.`]),
  ];
}

/** Refuses to move a stream that an interrupted move has left in a state from which older servers cannot recover. */
function requireNoStuckMove(checks: PlanChecks, { groups, connected }: Survey, planned: readonly PlannedGroup[]): void {
  for (const { id, kind, label, from } of planned) {
    const group = groups.get(id);
    if (kind !== 'stream' || group === undefined) continue;
    const { members, replicas, leader, copies } = group;
    if (leader === null && members.length > replicas && members.every((node) => connected.includes(node))) {
      throw checks.impossible(
        `${label} is in the middle of a move, and has no leader`,
        'Try again in 15 s. If it still has none, restart all nodes with `jetlab down` and `jetlab up`. That empties memory streams.',
      );
    }
    if (members.length === 1 && copies.size > 1) {
      throw checks.impossible(
        `${label} has one replica, but ${[...copies.keys()].join(' and ')} each report a copy`,
        `Try again in 15 s. If an interrupted move off ${from} has left a stale copy there, use \`jetlab restart ${from}\`. That empties its memory streams of one replica.`,
      );
    }
  }
}
