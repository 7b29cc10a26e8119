import type { NodeName } from '../../lab/model/node.ts';
import { hasQuorum, quorumOf } from '../../lab/model/topology.ts';
import type { GroupOutcome, PlannedGroup } from './member-change.ts';
import { nodesWithoutRoom } from './room.ts';
import { groupName, type Survey, type SurveyedGroup } from './survey.ts';

/** A node that can take replicas. The node has a server tag `node:<name>` for each entry of `names`. */
export interface Recipient {
  node: NodeName;
  names: readonly NodeName[];
}

/** How a node gives up its replicas. */
export interface Departure {
  node: NodeName;
  /**
   * How the replicas leave the node.
   *
   * - `evacuate`: each replica is first copied to another node. If no node can take it, it is dropped anyway, unless it
   *   is the group's only replica.
   * - `move`: each replica is first copied to another node. If no node can take it, it stays.
   * - `remove`: nothing is copied from the node.
   */
  how: 'evacuate' | 'move' | 'remove';
  recipients: readonly Recipient[];
}

/** What happens to each group that has a replica on the departing node. Streams come before their consumers. */
export function planDeparture(survey: Survey, departure: Departure): PlannedGroup[] {
  const { node } = departure;
  const groups = inOrder(survey).filter(
    ({ members, desired }) => members.includes(node) || desired?.members.includes(node),
  );
  // Skip a stream that is already moving, because its new node has already reserved storage for it.
  const resting = groups.filter(({ desired }) => desired === null);
  const full = nodesWithoutRoom(resting, survey, (stream) => candidatesFor(stream, survey, departure));
  return groups.flatMap((group) => {
    const recipients = departure.recipients.filter(
      (recipient) => !full.get(streamIdOf(group))?.includes(recipient.node),
    );
    const candidates = candidatesFor(group, survey, { ...departure, recipients });
    const outcome = outcomeOf(group, survey, departure, candidates.length > 0);
    // Do not report an ephemeral consumer as lost: the servers delete it with its node, and its client creates it
    // again. `describeEphemerals` names it.
    if ((outcome === 'lost' || outcome === 'at-risk') && !group.isDurable) return [];
    return [planned(group, outcome, node, candidates)];
  });
}

/** Whether a stream loses its last replica while no other node can take it. */
export function isStranded({ kind, outcome, candidates }: PlannedGroup): boolean {
  return kind === 'stream' && outcome === 'lost' && candidates.length === 0;
}

/**
 * Returns the unreachable members of a group if, once `from` has left, the reachable members are not a majority.
 * Otherwise returns an empty list.
 */
export function missingForMajority({ members, from }: PlannedGroup, { connected }: Survey): NodeName[] {
  const remaining = members.filter((node) => node !== from);
  const absent = remaining.filter((node) => !connected.includes(node));
  return hasQuorum(remaining.length - absent.length, remaining.length) ? [] : absent;
}

/** Returns the names of the sealed, replicated streams that get a new replica. */
export function sealedWithNewReplica(survey: Survey, groups: readonly PlannedGroup[]): string[] {
  return groups
    .filter(({ id, replicas, candidates }) => survey.groups.get(id)?.isSealed && replicas > 1 && candidates.length > 0)
    .map(({ label }) => label);
}

/**
 * Adds, as `at-risk`, the durable consumers that have no replica on the removed `node` although their stream has one
 * there. After the removal, an older server gives such a consumer a replica on every member of the stream. When it then
 * drops the extra replicas, it may keep a replica that lacks the consumer's position.
 */
export function withSmallConsumers(survey: Survey, groups: readonly PlannedGroup[], node: NodeName): PlannedGroup[] {
  const byId = new Map(groups.map((group) => [group.id, group]));
  return inOrder(survey).flatMap((group) => {
    const isSmall = group.kind === 'consumer' && group.isDurable && byId.has(streamIdOf(group));
    return byId.get(group.id) ?? (isSmall ? planned(group, 'at-risk', node, []) : []);
  });
}

/** Plans which streams and consumers get a replica on a joining node: those that have fewer members than configured. */
export function planFilling(survey: Survey, recipient: Recipient): PlannedGroup[] {
  const short = inOrder(survey).filter((group) => group.kind === 'stream' && isShort(group) && fits(group, recipient));
  const full = nodesWithoutRoom(short, survey, () => [recipient.node]);
  const streams = short.filter(({ id }) => !full.get(id)?.length);
  return inOrder(survey)
    .filter((group) => isShort(group) && streams.some(({ id }) => id === streamIdOf(group)))
    .map((group) => planned(group, 'fills', null, [recipient.node]));
}

/**
 * Chooses one destination node for each stream, round-robin from the stream's `candidates`. The nodes that were not
 * chosen are also removed from the `candidates` of the stream's consumers. While a node is down, a move request must
 * name its destination. Otherwise older servers may choose the dead node, which they still do for minutes after it has
 * died.
 */
export function withNamedTargets(groups: readonly PlannedGroup[]): PlannedGroup[] {
  const streams = groups.filter(({ kind }) => kind === 'stream');
  return groups.map((group) => {
    const at = streams.findIndex(({ id }) => id === streamIdOf(group));
    const free = streams[at]?.candidates ?? [];
    const target = free[at % free.length];
    return { ...group, candidates: group.candidates.filter((node) => node === target || !free.includes(node)) };
  });
}

/** Returns the group id of a stream. For a consumer, returns that of its stream. */
export function streamIdOf({ account, stream }: Pick<SurveyedGroup, 'account' | 'stream'>): string {
  return groupName(account, stream, null).id;
}

function outcomeOf(
  group: SurveyedGroup,
  survey: Survey,
  { node, how }: Departure,
  hasRecipient: boolean,
): GroupOutcome {
  const others = group.members.filter((member) => member !== node);
  if (how !== 'remove') {
    if (hasRecipient || others.length >= group.replicas) return 'moves';
    return how === 'move' || others.length === 0 ? 'stays' : 'too-few';
  }
  // A replicated group may have more members than are listed here: if no running node has the group, Jetlab may know
  // only the member whose disk it has read. Such a group is only at risk, not certainly lost.
  if (others.length === 0) return group.replicas > 1 && !survey.answering.includes(node) ? 'at-risk' : 'lost';
  // The only replica was being moved when its node went down. Only that node knows whether the new replica is complete.
  if (group.replicas === 1 && group.leader === null) {
    const hasCopy = (member: NodeName) => group.copies.has(member) && group.copies.get(member)?.last_seq !== 0;
    return others.some(hasCopy) ? 'at-risk' : 'lost';
  }
  const running = others.filter((member) => survey.connected.includes(member));
  // Trust the reported leader only if a quorum is reachable, because a group still reports its leader for some seconds
  // after it has lost its quorum.
  const reachable = group.members.filter((member) => survey.connected.includes(member));
  // Also trust the reported leader if the replica is being moved to `node` and the group has only one other member:
  // `node` cannot have been elected without that member's vote.
  const isOnlyOrigin = others.length === 1 && group.desired?.members.includes(node) === true;
  const leader = isOnlyOrigin || hasQuorum(reachable.length, group.members.length) ? group.leader : null;
  if (!haveAllAcked(running, { ...group, leader }) || (group.replicas === 1 && group.leader === node)) return 'at-risk';
  return hasRecipient || others.length >= group.replicas ? 'moves' : 'too-few';
}

/** Whether every acked message of a group is certain to be on one of these members. */
function haveAllAcked(nodes: readonly NodeName[], group: SurveyedGroup): boolean {
  const { members, leader, desired, copies, emptyOn = [], silentCopy } = group;
  // A member that is new, was wiped, or has lost its in-memory data has a missing or empty copy until it has caught up.
  const mayHaveData =
    silentCopy === 'filled' || (silentCopy === 'unknown' && leader === null) || copies.size > emptyOn.length;
  const holders = nodes.filter((node) => copies.has(node) && !(mayHaveData && emptyOn.includes(node)));
  if (leader !== null && holders.includes(leader)) return true;
  // In the middle of a change of members, only a leader can tell which of them have caught up.
  if (leader === null && desired !== null) return false;
  // Each acked message is stored on a majority of the members. So `holders` is certain to have every acked message only
  // if the remaining members are too few to form a majority.
  return holders.length > members.length - quorumOf(members.length);
}

function candidatesFor(group: SurveyedGroup, survey: Survey, departure: Departure): NodeName[] {
  const { node, recipients } = departure;
  const kept = keptWithout(node, group);
  const isFree = (name: NodeName): boolean => name !== node && !kept.includes(name);
  if (group.kind === 'stream') {
    const fitting = recipients.filter((recipient) => fits(group, recipient)).map((recipient) => recipient.node);
    const chosen = chosenWithout(node, group);
    if (chosen === null) {
      // The servers place all missing replicas at once, or none. If there are too few free nodes for all of them, only
      // a newly joining node still gets a replica.
      const free = fitting.filter(isFree);
      const isEnough = free.length >= group.replicas - kept.length;
      return isEnough ? free : free.filter((name) => !survey.connected.includes(name));
    }
    // The servers are already moving the stream, so find the destination among the members that they have chosen. A
    // chosen member that is not current is either receiving the replica or is an old member that is down. Prefer the
    // members that can be receiving it.
    const behind = chosen.filter((name) => name !== group.leader && !group.current.includes(name));
    const arriving = behind.filter((name) => fitting.includes(name));
    return arriving.length > 0 ? arriving : behind;
  }
  // The possible destinations of a consumer are the present and future members of its stream, because a consumer's
  // replicas must be on its stream's nodes.
  const stream = survey.groups.get(streamIdOf(group));
  if (stream === undefined) return [];
  const added = candidatesFor(stream, survey, departure);
  if (added.length === 0 && departure.how === 'move') return [];
  const staying = stream.members.filter((member) => recipients.some((recipient) => recipient.node === member));
  return [...new Set([...staying, ...added])].filter(isFree);
}

/**
 * Returns the members that a group keeps when `node` leaves. If a replica is being moved to `node`, the servers start
 * from the members that the group would have after that move. The node that the replica was leaving is not among them,
 * so the servers can choose it as the new destination.
 */
function keptWithout(node: NodeName, { members, desired }: SurveyedGroup): NodeName[] {
  return (desired?.members.includes(node) ? desired.members : members).filter((member) => member !== node);
}

/**
 * If the servers are already moving the group off `node`, returns the new members that they have chosen. Otherwise
 * returns `null`.
 */
function chosenWithout(node: NodeName, { desired }: SurveyedGroup): NodeName[] | null {
  return desired === null || desired.members.includes(node) ? null : desired.members;
}

/**
 * Whether the node has every `node:…` tag that the stream's placement requires. Other tags are ignored, because the lab
 * gives its nodes only `node:…` tags.
 */
function fits({ tags }: SurveyedGroup, { names }: Recipient): boolean {
  return tags.every((tag) => !tag.startsWith('node:') || names.includes(tag.slice('node:'.length)));
}

function isShort({ members, replicas }: SurveyedGroup): boolean {
  return members.length < replicas;
}

/** The groups of a survey by account and name, each stream before its consumers. */
export function inOrder({ groups }: Survey): SurveyedGroup[] {
  const key = ({ account, stream, consumer }: SurveyedGroup): string => [account ?? '', stream, consumer].join('\0');
  return [...groups.values()].sort((a, b) => (key(a) < key(b) ? -1 : 1));
}

/** Describes what happens to a group, with the size of its data as far as the nodes report it. */
export function planned(
  group: SurveyedGroup,
  outcome: GroupOutcome,
  from: NodeName | null,
  candidates: NodeName[],
): PlannedGroup {
  const { replicas, members, copies, leader } = group;
  // For a group's only replica, take the size from `from`. If that replica was being moved, another node has a partial
  // copy, which does not show how much data would be lost.
  const isOnlyReplica = outcome === 'lost' || (replicas === 1 && leader === null);
  const state = isOnlyReplica ? copies.get(from ?? '') : (copies.get(leader ?? '') ?? [...copies.values()][0]);
  const chosen = from === null ? null : chosenWithout(from, group);
  return {
    ...groupName(group.account, group.stream, group.consumer),
    outcome,
    replicas,
    members,
    from,
    candidates,
    ...(chosen && { chosen }),
    messages: state?.messages ?? null,
    bytes: state?.bytes ?? null,
  };
}
