import { bucketKindOf } from '#basics/nats/bucket-stream.ts';
import { nameOfAsset, type Asset } from '#features/diagnosis/model/asset.ts';
import { whoOf } from '#features/diagnosis/model/format.ts';
import {
  afterRemoval,
  IF_CUT_OFF,
  IF_MAJORITY_RUNS,
  REVIVE,
  reviveAll,
  startOrReconnect,
} from '#features/diagnosis/model/replicas.ts';
import { strandedCause } from '#features/diagnosis/model/stranded.ts';
import { stalledScaleUpAdvice, tooFewReplicas } from '#features/diagnosis/model/stream/few-replicas.ts';
import type { Trouble } from '#features/diagnosis/model/trouble.ts';
import {
  coverage,
  inconclusive,
  passes,
  unchecked,
  unreported,
  type Check,
  type Judged,
  type Judgement,
} from '../check.ts';
import type { Group } from '../cluster-snapshot.ts';
import { foreignAccount, streamIn, type View } from '../view.ts';

const EFFECTS = {
  meta: 'Nobody can create, change or delete streams and consumers.',
  stream: 'It takes no messages. Publishers get a timeout, then "no responders".',
  consumer: 'Its clients get nothing.',
} as const;

const UNREPORTED = unchecked('no server reported the replicas');

function ofGroups(kinds: readonly Group['kind'][], judge: (group: Group, view: View) => Judgement): Check['judge'] {
  return (view) => {
    const groups = view.groups.filter(({ kind }) => kinds.includes(kind));
    const judged = groups.map((group): Judged => [
      assetOf(group),
      judge(group, view),
      foreignAccount(view, group.account),
    ]);
    // Report the meta group as not checked for an ordinary account, which sees only the groups of its own streams.
    if (kinds.includes('meta') && view.nodes.some(({ isOfLeaders }) => isOfLeaders))
      return [[{ kind: 'cluster' }, unreported(view, 'the meta group')], ...judged];
    const gaps =
      kinds.some((kind) => kind !== 'meta') || view.isBlind
        ? coverage(view, kinds.includes('consumer') ? 'consumers' : 'streams')
        : [];
    return gaps.length + judged.length === 0
      ? [[{ kind: 'cluster' }, passes({ 'Raft groups': 0 })]]
      : [...gaps, ...judged];
  };
}

function assetOf({ stream, consumer }: Group): Asset {
  if (stream === null) return { kind: 'cluster' };
  return consumer === null ? { kind: 'stream', stream } : { kind: 'consumer', stream, consumer };
}

const currentIn = ({ members }: Group): number => members.filter(({ role }) => role === 'follower').length;

function nameOf(group: Group): string {
  if (group.kind === 'stream' && group.stream !== null && !group.isStranded)
    return whoOf(group.stream, bucketKindOf({ name: group.stream }));
  return group.kind === 'meta' ? 'The meta group' : nameOfAsset(assetOf(group));
}

function waysBack(away: readonly string[], { nodes }: View): Trouble['ways'] {
  if (away.length === 0) return ['Start the servers that are down'];
  if (nodes.every(({ process }) => process === null)) return [startOrReconnect(away)];
  const known = nodes.filter(({ name }) => away.includes(name));
  if (known.length === 0) return [afterRemoval(away)];
  return reviveAll(
    known.map(({ name, process }) => ({
      node: name,
      current: false,
      isDown: true,
      revive: (process && REVIVE[process.at]) ?? null,
      ...(process?.at === 'ready' && { isRunning: true }),
      lag: 0,
      silentMs: null,
    })),
  );
}

/** Whether Jetlab knows that the process of a node has ended or is paused. */
function isHalted(node: string, { nodes }: View): boolean {
  return nodes.some(({ name, process }) => name === node && process !== null && process.at in REVIVE);
}

/**
 * Whether the unreachable replicas could form a majority among themselves. Outside the lab, the servers that report may
 * be the ones that are cut off.
 */
function mayWorkElsewhere({ replicas, quorum: { needed } }: Group, reached: number, { nodes }: View): boolean {
  return replicas > 1 && replicas - reached >= needed && nodes.every(({ process }) => process === null);
}

const ONE_SIDE = {
  caveat: ', as the servers that answer see it',
  effect: `It does not work for the clients of these servers. ${IF_MAJORITY_RUNS}`,
};

function quorum(kind: Group['kind'], about: Pick<Check, 'code' | 'title' | 'why' | 'replaces'>): Check {
  return {
    ...about,
    area: 'servers',
    how: 'Fewer replicas are online than a majority. A group with a single replica needs that one.',
    severity: 'critical',
    judge: ofGroups([kind], (group, view) => {
      const { quorum: has, members } = group;
      if (group.isStranded) return { ...strandedCause(nameOf(group)), evidence: { 'Nodes with a replica': 0 } };
      // Skip a group whose members are unknown, because a server may just be slow to report them. Only a report that a
      // replica is offline proves a lost quorum.
      if (members.length === 0) return UNREPORTED;
      if (has.held && group.leader === null && currentIn(group) < has.needed)
        return inconclusive('without a leader, no server knows which replicas are online');
      if (has.held) return passes({ Online: has.online, Needed: has.needed });
      const away = members.filter(({ role }) => role === 'offline').map(({ node }) => node);
      const isOneSide = mayWorkElsewhere(group, has.online, view);
      return {
        cause: `${nameOf(group)} has ${has.online} of ${has.needed} replicas that it needs for a quorum${isOneSide ? ONE_SIDE.caveat : ''}.`,
        evidence: { Online: has.online, Needed: has.needed, Offline: away.join(', ') || 'unknown' },
        effect: isOneSide
          ? ONE_SIDE.effect
          : members.length === 1 && !away.some((node) => isHalted(node, view))
            ? `Clients of the other servers do not reach it. ${IF_CUT_OFF}`
            : EFFECTS[kind],
        ways: waysBack(away, view),
      };
    }),
  };
}

export const metaQuorum = quorum('meta', {
  code: 'META_006',
  title: 'A meta group without a quorum',
  why: 'JetStream as a whole can no longer change anything.',
});

export const streamQuorum = quorum('stream', {
  code: 'JETSTREAM_008',
  replaces: ['stream.replica-down', 'stream.no-leader'],
  title: 'Streams without a quorum',
  why: 'Such a stream stores nothing.',
});

export const consumerQuorum = quorum('consumer', {
  code: 'CONSUMER_003',
  title: 'Consumers without a quorum',
  why: 'Such a consumer delivers nothing.',
});

export const leaders: Check = {
  code: 'JETLAB_LEADER',
  area: 'servers',
  replaces: ['stream.no-leader'],
  title: 'Streams and consumers without a leader',
  why: 'Only a leader takes messages and delivers them.',
  how: 'Enough replicas are online, but there is no leader for 10 s. An election takes 4 to 9 s.',
  severity: 'critical',
  mustLast: true,
  judge: ofGroups(['meta', 'stream', 'consumer'], (group, view) => {
    const { kind, quorum: has, leader, members } = group;
    if (leader !== null) return passes({ Leader: leader });
    if (!has.held) return members.length === 0 ? UNREPORTED : inconclusive('without a quorum there can be no leader');
    const current = currentIn(group);
    const others = members.flatMap(({ node, role }) => (role === 'follower' ? [] : node)).join(', ');
    const isOneSide = mayWorkElsewhere(group, current, view);
    if (current < has.needed)
      return {
        cause: `${nameOf(group)} has no leader${isOneSide ? ONE_SIDE.caveat : ''}. Reported as current: ${current} of ${members.length} replicas, and a quorum is ${has.needed}.`,
        evidence: { Current: current, Needed: has.needed, 'Not current': others },
        effect: isOneSide ? ONE_SIDE.effect : EFFECTS[kind],
        ways: [`Check that these servers run and have routes to the others: ${others}`],
      };
    return {
      cause: `${nameOf(group)} has no leader, although enough replicas are online.`,
      evidence: { Online: has.online, Needed: has.needed, Replicas: members.map(({ node }) => node).join(', ') },
      effect: EFFECTS[kind],
      ways: ['Check the routes between its servers'],
    };
  }),
};

export const missingReplicas: Check = {
  code: 'JETLAB_STREAM_REPLICAS',
  title: 'Streams with too few replicas',
  why: 'Such a stream survives fewer failures than its configuration says.',
  how: 'For 10 s, the leader of a stream names fewer members than num_replicas.',
  severity: 'warning',
  mustLast: true,
  judge: ofGroups(['stream'], (group, view) => {
    const { leader, members, replicas } = group;
    if (leader === null) return unchecked('no leader reported the members');
    const nodes = members.map(({ node }) => node);
    if (nodes.length >= replicas) return passes({ Members: nodes.join(', '), num_replicas: replicas });
    const trouble = tooFewReplicas(nameOf(group), nodes, replicas);
    const stream = streamIn(view, foreignAccount(view, group.account), group.stream ?? '');
    const isStalled = nodes.length === 1 && (stream?.detail?.cluster?.desired?.replicas.length ?? 0) > 1;
    return isStalled ? { ...trouble, ways: [stalledScaleUpAdvice(leader, stream?.config.storage)] } : trouble;
  }),
};
