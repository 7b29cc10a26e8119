import { ruledOut, toFigures } from '#basics/check/check-result.ts';
import { hasWildcard, subjectsCollide } from '#basics/subject/subject.ts';
import { formatCountOf, formatFew } from '#basics/text/count.ts';
import { formatLength, formatUptime } from '#basics/text/elapsed.ts';
import { quorumOf } from '#broker/cluster/lab/model/topology.ts';
import { writeFailed } from '../background.ts';
import {
  countSequences,
  deletingLimits,
  limitsAtWork,
  removersOf,
  startOf,
  startOfFlow,
} from '../balance/stream-balance.ts';
import { tally } from '../consumer/case.ts';
import { describeCopiedBy, namesOfCopying, unlessCopied } from '../copied-by.ts';
import { isDamaged } from '../damaged.ts';
import { describeDirectMirrors } from '../direct-mirrors.ts';
import { lastEmptying, lastRestart, wentBack } from '../emptied.ts';
import { advice, lower } from '../format.ts';
import { lateQuorum } from '../late-quorum.ts';
import { editStream } from '../publish/facts.ts';
import { acksRemedy } from '../publish/stored.ts';
import { purged } from '../purged.ts';
import { IF_MAJORITY_RUNS, isAway, mayHaveQuorumElsewhere, noQuorumHere, reviveAll, states } from '../replicas.ts';
import type { Rule } from '../rule.ts';
import { causeOf } from '../trouble.ts';
import { COPY_RULES, startsLater } from './copy-causes.ts';
import { stalledScaleUpAdvice, tooFewReplicas } from './few-replicas.ts';
import { MAX_ASKED } from './of-consumers.ts';
import type { StreamCase } from './stream-case.ts';

/** The diagnosis rules about the stream itself, and about its mirror and sources. Several can apply at once. */
export const STREAM_RULES: readonly Rule<StreamCase>[] = [
  {
    code: 'stream.sealed',
    judge({ who, bucket, stream: { config } }) {
      if (config.sealed !== true) return ruledOut('It is not sealed.', { sealed: false });
      return {
        // Only `info`, because a seal is set on purpose. The diagnosis of a publish reports the refusal.
        severity: 'info',
        cause:
          (config.retention ?? 'limits') === 'limits'
            ? `${who} is sealed: nobody can add, change or delete a message in it.`
            : `${who} is sealed: nobody can add or change a message. Acks, and the deletion of a consumer, can still remove messages.`,
        evidence: toFigures({ sealed: 'true' }),
        effect: config.subjects?.length ? 'Each publish is refused (10109).' : 'It stores no new message.',
        ways: [
          advice(
            `A seal cannot be undone. To go on writing, copy ${bucket === null ? 'the messages into a new stream with other subjects' : 'its content into a new bucket'}`,
          ),
        ],
      };
    },
  },
  {
    // A replica without a leader can still answer for the stream, with the figures of its own copy.
    code: 'stream.no-leader',
    area: 'servers',
    judge({ who, stream: { cluster, config }, members }) {
      if (cluster.leader !== null || cluster.replicas.length === 0) return null;
      const size = config.num_replicas ?? 1;
      const reported = cluster.replicas.map(
        ({ node, current, offline }) => `${node} ${offline ? 'offline' : current ? 'current' : 'not current'}`,
      );
      return {
        severity: 'critical',
        cause: `${who} has no leader that the answering replica knows of.`,
        evidence: toFigures({
          'cluster.leader': 'none',
          'It reports': reported.join(', '),
          'A quorum': `${quorumOf(size)} of ${size} replicas`,
        }),
        effect: 'Publishers get an ack only if they reach a leader. The figures are those of one replica.',
        ways: reviveAll(members),
      };
    },
  },
  { code: 'stream.late-quorum', area: 'servers', judge: ({ who, members }) => lateQuorum(who, members) },
  {
    code: 'stream.replica-down',
    area: 'servers',
    judge({ who, members, stream: { move } }) {
      const down = members.filter(isAway);
      if (down.length === 0) return null;
      if (!move?.to.length && mayHaveQuorumElsewhere(members))
        return {
          severity: 'warning',
          cause: noQuorumHere(lower(who), members),
          evidence: states(members),
          effect: `These figures may be out of date. ${IF_MAJORITY_RUNS}`,
          ways: reviveAll(members),
        };
      // The clients of a node that is down connect to another one. Those of a node that is cut off stay.
      const cutOff = down.filter(({ isRunning }) => isRunning).map(({ node }) => node);
      const clients =
        cutOff.length === 0
          ? ''
          : ` Clients that are connected to ${formatFew(cutOff)} may get no acks and no messages.`;
      return {
        severity: cutOff.length === 0 ? 'info' : 'warning',
        cause: `${who} has no contact with its replica on ${formatFew(down.map(({ node }) => node))}.${clients}`,
        evidence: states(members),
        // Do not state the quorum while the stream is being moved. The server then also lists the future members, which
        // do not count towards the quorum yet.
        effect: move?.to.length
          ? 'It is being moved, and the move may wait for that node.'
          : `It needs ${Math.floor(members.length / 2) + 1} of its ${members.length} replicas to take messages.`,
        ways: reviveAll(members),
      };
    },
  },
  {
    code: 'stream.few-replicas',
    replaces: ['JETLAB_STREAM_REPLICAS'],
    judge({ who, stream: { cluster, config, move } }) {
      const { num_replicas: wanted = 1 } = config;
      const members = [cluster.leader, ...cluster.replicas.map(({ node }) => node)];
      if (cluster.leader === null || members.length >= wanted || move?.to.length) return null;
      return causeOf(tooFewReplicas(who, members.map(String), wanted), 'warning');
    },
  },
  {
    code: 'stream.moving',
    judge({ who, stream: { move, cluster, config } }) {
      if (move === null || move.to.length === 0 || cluster.leader === null) return null;
      const cause = `${who} is being moved or scaled to ${move.to.toSorted().join(', ')}.`;
      const evidence = toFigures({ 'The server says': move.text });
      if (move.to.length === 1 || move.members.length > 0)
        return { severity: 'info', cause, evidence, effect: 'Its leader can change meanwhile.', ways: [] };
      return {
        severity: 'warning',
        cause: `${cause} It is still only on ${cluster.leader}.`,
        evidence,
        effect: 'A scale-up usually leaves this state at once. If it stays in it, publishes can time out.',
        ways: [advice(stalledScaleUpAdvice(cluster.leader, config.storage))],
      };
    },
  },
  {
    code: 'stream.no-interest',
    isFor: ({ stream }) => stream.config.retention === 'interest' && stream.config.sealed !== true,
    judge({ who, stream: { config, state }, background: { copying } }) {
      if (state.consumers > 0) return null;
      if (copying?.length) return { severity: 'info', ...describeCopiedBy(who, namesOfCopying(copying)) };
      return {
        // Only `info` if the stream has never stored a message, because nothing has been lost yet.
        severity: state.last_seq < startOf(config) ? 'info' : 'warning',
        cause: `${who} keeps messages only for its consumers, and it has none.`,
        evidence: toFigures({ retention: 'interest', Consumers: 0, 'Last sequence': state.last_seq }),
        effect: `Each new message is deleted at once, without an error. ${unlessCopied(copying)} Deleting its last consumer can delete the stored ones too.`,
        ways: [advice('Create a consumer before you publish')],
      };
    },
  },
  writeFailed,
  wentBack,
  ...COPY_RULES,
  {
    code: 'stream.direct-mirrors',
    judge: ({ who, background }) => describeDirectMirrors(who, background.directMirrors ?? []),
  },
  {
    code: 'stream.no-ack',
    isFor: ({ stream }) => (stream.config.subjects ?? []).length > 0,
    judge({ who, stream }) {
      if (stream.config.no_ack !== true || stream.config.sealed === true) return null;
      return {
        // Only `info`, because `no_ack` is intended for a stream that records Core NATS messages.
        severity: 'info',
        cause: `${who} stores messages but sends no acks.`,
        evidence: toFigures({ no_ack: true }),
        effect: 'A publisher that waits for an ack reports a timeout. Each retry without a message id is stored again.',
        ways: [acksRemedy(stream)],
      };
    },
  },
  {
    code: 'stream.captures-inboxes',
    judge({ who, stream: { config } }) {
      // Find a stream subject that captures inboxes. An inbox's tokens after `_INBOX` are random, so only wildcards
      // match them.
      const wide = (config.subjects ?? []).find(
        (subject) => subjectsCollide(subject, '_INBOX.>') && subject.split('.').slice(1).every(hasWildcard),
      );
      if (wide === undefined) return null;
      return {
        severity: 'warning',
        cause: `The subject ${wide} of ${lower(who)} also matches inboxes.`,
        evidence: [],
        effect:
          'It stores the replies and deliveries that go there. If its own consumer delivers there, it grows without end.',
        ways: [advice('Begin its subjects with a fixed word')],
      };
    },
  },
  {
    // Comes before `stream.rolls`, because a removal that Jetlab saw is a fact, and a limit only a possible cause.
    code: 'stream.removal-seen',
    isFor: ({ bucket, flow, now }) => bucket === null && limitsAtWork(flow, now).length > 0,
    judge({ background, flow }) {
      const last = background.changes?.find(({ kind, at }) => kind === 'removal' && at > (flow.created ?? 0));
      if (last === undefined) return null;
      const effect = 'What was removed then counts as gone, like what a limit removes.';
      return { severity: 'info', cause: last.text, since: last.at, evidence: [], effect, ways: [] };
    },
  },
  {
    code: 'stream.rolls',
    isFor: ({ bucket }) => bucket === null,
    judge({ who, stream, flow, background, consumers, copies, now }) {
      const { config, state } = stream;
      const { came, gone } = countSequences(state, startOfFlow(flow));
      if (gone === 0 && (lastEmptying({ flow, background }) || isDamaged({ background }))) return null;
      if (gone === 0)
        return ruledOut('It counts a message for each of its sequences.', { 'came in': came, stored: state.messages });
      const limits = limitsAtWork(flow, now);
      const isRemovedByAcks = (config.retention ?? 'limits') !== 'limits';
      // `isConsumed`: acks, and not limits, explain the removed messages. That is so if the stream has work-queue or
      // interest retention, and each consumer got each message exactly once.
      const isConsumed =
        isRemovedByAcks &&
        consumers.length > 0 &&
        consumers.map(tally).every(({ takesAll, unread, repeats }) => takesAll && unread + repeats === 0);
      // A sealed stream deletes nothing any more.
      if (limits.length === 0 || isConsumed || config.sealed === true) return null;
      const isSurprise = config.discard === 'new' && deletingLimits(flow, now).includes('max_msgs_per_subject');
      return {
        // Only `info`, because it may be intended. `consumer.missed` warns if a consumer has missed a message.
        severity: 'info',
        cause: isSurprise
          ? `${who} deletes the oldest message of a full subject, although it has discard new.`
          : `${who} is set to delete its oldest messages to keep within ${limits.join(' and ')}.`,
        evidence: toFigures({ Messages: state.messages, Bytes: state.bytes, discard: config.discard ?? 'old' }),
        effect:
          'It does so whether or not consumers have read them, and publishers get no error. No server records why a message went: a purge or a deletion leaves the same counters.',
        ways: [
          // Do not suggest refusing messages for a mirror or source, because it stops copying at the first refused one.
          isSurprise && copies.length === 0
            ? editStream(stream, 'Let it refuse the new message instead', 'discard_new_per_subject=true')
            : advice('If the limit has deleted messages that you need, raise it'),
        ],
      };
    },
  },
  {
    code: 'stream.removed',
    judge({ who, bucket, stream: { config, state }, flow, background, calls, now }) {
      const { gone, between } = countSequences(state, startOfFlow(flow));
      const mayBeSkipped = gone > between && config.deny_purge !== true;
      // A rollup is not a limit, so name it here as a possible cause, unless `stream.rolled-up` already reports one.
      // Buckets and schedules are exempt, because they use rollups by design.
      const mayHideRollup =
        config.allow_rollup_hdrs === true &&
        bucket === null &&
        !config.allow_msg_schedules &&
        !background.newest?.rollup;
      if (gone === 0 || removersOf(flow, now).length > Number(mayHideRollup)) return null;
      return {
        severity: 'info',
        cause: `${formatCountOf(gone, 'message')} of ${lower(who)} ${gone === 1 ? 'is' : 'are'} gone${mayBeSkipped ? ', or fewer if a purge skipped sequences' : ''}.`,
        evidence: toFigures({ first_seq: state.first_seq, last_seq: state.last_seq, messages: state.messages }),
        effect: calls?.purgedBy
          ? `${calls.purgedBy.program} purged it ${formatUptime(now - calls.purgedBy.at)} ago.`
          : `A ${mayHideRollup ? 'rollup, a ' : ''}purge, a deletion, a change of its settings or lost storage leaves these figures.`,
        ways: [],
      };
    },
  },
  purged,
  {
    code: 'stream.quiet',
    role: 'note',
    judge({ who, bucket, stream: { config, state }, flow, background, copies }) {
      // A mirror's last sequence also jumps to its start, without a message.
      const came = state.last_seq - Math.max(flow.first.last_seq, startOfFlow(flow) - 1);
      if (came > 0) return ruledOut('New messages arrive.', { [`in ${formatLength(flow.apartMs)}`]: came });
      // Report only a stream whose sequence has never advanced or was reset. For other streams, the balance shows the
      // time of the last write. Skip a stream that a wipe or a restart emptied, because other rules report it.
      const past = { flow, background };
      if (state.last_seq >= startOfFlow(flow) || lastEmptying(past) || lastRestart(past) || copies.some(startsLater))
        return null;
      const isCopy = copies.length > 0;
      const subjects = (config.subjects ?? []).join(', ') || 'none';
      const what = bucket === null ? 'message' : bucket === 'kv' ? 'key' : 'object';
      return {
        severity: 'info',
        cause: `${who} has no ${what}s. Either it has stored none yet, or its storage was lost: both leave it at its first sequence.`,
        evidence: toFigures({ 'Last sequence': state.last_seq, ...(isCopy ? {} : { Subjects: subjects }) }),
        effect: 'Readers that have caught up get nothing new.',
        ways: isCopy
          ? copies
              .filter(({ origin }) => origin.at !== 'told' || origin.messages === 0)
              .slice(0, MAX_ASKED)
              .map(({ name, origin }) =>
                advice(
                  origin.at === 'unknown'
                    ? `Check the name ${name} in its settings, and the domain or API prefix if it has one`
                    : `Look whether ${name} gets messages`,
                ),
              )
          : [advice('If it should get more, ask about the subject of the application with jetlab why publish')],
      };
    },
  },
];
