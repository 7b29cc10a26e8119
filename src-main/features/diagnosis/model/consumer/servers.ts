import { notChecked, ruledOut } from '#basics/check/check-result.ts';
import type { CopyFacts } from '#features/stream/model/copy-facts.ts';
import { compareCopy } from '../compare-copy.ts';
import { advice } from '../format.ts';
import { lateQuorum } from '../late-quorum.ts';
import {
  IF_MAJORITY_RUNS,
  isAway,
  mayHaveQuorumElsewhere,
  noQuorumHere,
  reviveAll,
  SILENT_MS,
  sinceSilent,
  states,
  type Replica,
} from '../replicas.ts';
import { tooLargeToCopy } from '../too-large-to-copy.ts';
import { causeOf } from '../trouble.ts';
import { isCopyBehind, standsStill, type ConsumerCase } from './case.ts';
import type { ConsumerRule } from './rule.ts';

/* The rules in this file find problems with the servers of the consumer or of its stream. */

/** Finds a stream whose replicas have just fallen silent. */
export const losesQuorum: ConsumerRule = {
  code: 'stream.late-quorum',
  area: 'servers',
  role: 'partial',
  isFor: ({ of }) => of.isLeaderless === false,
  judge: ({ stream, of: { replicas } }) => lateQuorum(stream, replicas, replicas.length + 1),
};

export const noQuorum: ConsumerRule = {
  code: 'consumer.no-quorum',
  replaces: ['stream.replica-behind'],
  area: 'servers',
  judge({ replicas, leader, of, flow, now, consumer, stream }) {
    const own = groupOf(replicas, leader === null);
    // An older case file lacks `isLeaderless`.
    const ofStream = groupOf(of.replicas, of.isLeaderless ?? of.replicas.length === flow?.config.num_replicas);
    const { listed, size, away, hasQuorum, isSure } = own.hasQuorum ? ofStream : own;
    const name = own.hasQuorum ? stream : consumer;
    if (hasQuorum)
      return ruledOut('The stream and the consumer have heard a quorum in the last 5 s.', {
        replicas: size,
        'not answering': away,
      });
    if (mayHaveQuorumElsewhere(listed, size))
      return {
        severity: 'critical',
        cause: noQuorumHere(name, listed, size),
        since: sinceSilent(listed, now),
        evidence: states(listed),
        effect: `These figures may be out of date. ${IF_MAJORITY_RUNS}`,
        ways: reviveAll(listed),
      };
    return {
      severity: 'critical',
      cause: isSure
        ? `${away} of the ${size} replicas of ${name} ${away === 1 ? 'does' : 'do'} not answer, so it has no quorum.`
        : `${name} has no leader, and only ${size - away} of its ${size} replicas ${size - away === 1 ? 'is' : 'are'} reported as current.`,
      since: sinceSilent(listed, now),
      evidence: states(listed),
      effect: own.hasQuorum
        ? 'The stream can store no new message. The consumer may still deliver stored ones.'
        : 'It can record no delivery and no ack, although it may still answer for a while.',
      ways: reviveAll(listed),
    };
  },
};

/** Counts the members of one Raft group. A leader does not list itself; without a leader, the list is complete. */
function groupOf(reported: readonly Replica[], isLeaderless: boolean) {
  const size = Math.max(1, reported.length + Number(!isLeaderless));
  // Without a leader, the responding server reports even itself as out of contact. So if the stopped nodes are enough
  // to explain the lost quorum, treat all running nodes as current.
  const isExplained = isLeaderless && reported.filter(({ revive }) => revive !== null).length >= size / 2;
  const listed = reported.map((replica) =>
    isExplained && replica.isRunning && !replica.isDown ? { ...replica, current: true, silentMs: null } : replica,
  );
  const away = listed.filter(isAway).length;
  // Only a leader tracks its followers, so during an election a running replica can look absent.
  const isSure = !isLeaderless || listed.filter(isAway).every(({ isDown }) => isDown);
  return { listed, size, away, isSure, hasQuorum: size - away > size / 2 };
}

export const leaderBehind: ConsumerRule = {
  code: 'consumer.leader-behind',
  area: 'servers',
  isFor: standsStill,
  judge({ leader, of, second, newest, now }) {
    const own = of.replicas.find(({ node }) => node === leader);
    if (
      own === undefined ||
      !isCopyBehind(of, leader) ||
      second.num_pending > 0 ||
      newest === null ||
      newest.seq <= second.delivered.stream_seq
    )
      return null;
    return {
      severity: 'critical',
      cause: `${leader} leads the consumer, and its copy of the stream lacks the newest messages.`,
      since: sinceSilent([own], now),
      evidence: [
        { label: 'last_seq', value: String(of.last_seq) },
        { label: 'delivered.stream_seq', value: String(second.delivered.stream_seq) },
        ...states([own]),
      ],
      effect: 'The consumer does not see them until the copy has caught up.',
      ways: [advice('Let another server lead the consumer, or wait')],
    };
  },
};

/** The lag that still counts as healthy. Under load a replica is always some entries behind. */
const MAX_LAG = 200;

export const replicaBehind: ConsumerRule = {
  code: 'stream.replica-behind',
  area: 'servers',
  role: 'aside',
  judge({ replicas, of, now }) {
    const all = [...of.replicas, ...replicas].filter((item) => isAway(item) || (!item.current && item.lag > MAX_LAG));
    // List each node once, although it can have replicas of both the stream and the consumer.
    const late = all.filter(({ node }, at) => all.findIndex((item) => item.node === node) === at);
    if (late.length === 0) return null;
    const [silent, behind] = [late.filter(isAway), late.filter((item) => !isAway(item))];
    return {
      severity: 'warning',
      cause: [
        ...describeReplicas(silent, 'does not answer', 'do not answer'),
        ...describeReplicas(behind, 'is not up to date', 'are not up to date'),
      ].join(' '),
      since: sinceSilent(late, now),
      evidence: states(late),
      effect: 'The stream and the consumer each need a majority of their replicas.',
      ways: late.some(isAway) ? reviveAll(late) : [advice('Wait until it has caught up')],
    };
  },
};

function describeReplicas(replicas: readonly Replica[], ofOne: string, ofSeveral: string): string[] {
  const nodes = replicas.map(({ node }) => node).join(' and ');
  if (replicas.length === 0) return [];
  return [replicas.length === 1 ? `The replica on ${nodes} ${ofOne}.` : `The replicas on ${nodes} ${ofSeveral}.`];
}

/** Finds a stream that lacks messages of an origin that it mirrors or sources, or has no contact with that origin. */
export const mirrorOrSourceBehind: ConsumerRule = {
  code: 'stream.copy-stands-still',
  role: 'partial',
  isFor: ({ of }) => copiesOf(of).length > 0,
  judge({ of, now, stream, flow }) {
    const troubles = copiesOf(of).flatMap((copy) => {
      const trouble = compareCopy(stream, copy, SILENT_MS, { config: flow?.config });
      return trouble === null ? [] : { trouble, silentMs: copy.activeMs ?? Infinity };
    });
    const [first, ...more] = troubles;
    if (first === undefined) return null;
    const { trouble, silentMs } = first;
    const isSilent = silentMs > SILENT_MS;
    const effect = [trouble.effect, ...more.map((item) => item.trouble.cause)].join(' ');
    return {
      ...causeOf({ ...trouble, effect }, isSilent ? 'critical' : 'warning'),
      since: isSilent && silentMs < Infinity ? now - silentMs : null,
    };
  },
};

export const copyTooLarge: ConsumerRule = {
  ...tooLargeToCopy,
  judge: ({ flow, of }, found) => tooLargeToCopy.judge({ flow, copies: of.copies }, found),
};

/**
 * Reports as "not checked" whether the stream has missed messages of its sources. A consumer's counters cannot show
 * that.
 */
export const sourceGaps: ConsumerRule = {
  code: 'stream.source-gaps',
  role: 'aside',
  isFor: ({ of }) => of.sources.length > 0,
  judge: ({ stream }) =>
    notChecked(
      `Whether ${stream} has left out earlier messages of its origins`,
      'the diagnosis of the stream compares them',
    ),
};

/**
 * Returns the facts about what the stream mirrors or sources. A case file from an older version lacks `copies`. The
 * facts then come only from the stream's own info, and the state of each origin is unknown.
 */
function copiesOf({ copies, mirror, sources }: ConsumerCase['of']): CopyFacts[] {
  const unread = { filters: [], startSeq: 0, position: null, lacks: null };
  const origin = { at: 'unknown', because: 'the file does not have the origin' } as const;
  return (
    copies ?? [mirror ?? [], sources].flat().map((item) => ({ ...item, ...unread, origin, isMirror: item === mirror }))
  );
}
