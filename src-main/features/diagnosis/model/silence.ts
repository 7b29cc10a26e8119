import { z } from 'zod';
import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import { ConsumerActivity } from '#broker/observe/call/model/activity.ts';
import type { NextDelivery } from '#features/consumer/model/next-delivery.ts';
import { Background, changeFacts } from './background.ts';
import type { Finding, Remedy, Verdict } from './finding.ts';
import { advice, command, duration } from './format.ts';
import {
  IF_CUT_OFF,
  IF_MAJORITY_RUNS,
  mayHaveQuorumElsewhere,
  isAway,
  mayBeCutOff,
  noLeaderFor,
  Replica,
  reviveAll,
  states,
} from './replicas.ts';
import { verdictOf } from './rule.ts';
import { streamSettings } from './settings.ts';
import { strandedCause } from './stranded.ts';
import { undoRemedy, UndoSnapshot } from './undo-snapshot.ts';

/**
 * The facts for diagnosing a consumer whose info request failed, because the consumer is missing or its servers do not
 * respond.
 */
export const SilentCase = z.object({
  kind: z.literal('silent'),
  stream: z.string(),
  consumer: z.string(),
  now: z.number(),
  /** `silent`: the consumer exists or may exist, but no server responds for it. */
  what: z.enum(['no-stream', 'no-consumer', 'silent']),
  /** The servers' error message. */
  said: z.string(),
  /** All replicas of the consumer; empty if they are not known. */
  replicas: z.array(Replica),
  /**
   * Set if `replicas` lists the stream's replicas, because the consumer's are not known. The consumer may have fewer
   * replicas than its stream.
   */
  areOfStream: z.literal(true).optional(),
  /** Existing names that are similar to the requested one. */
  nearest: z.array(z.string()),
  /** Set if the cluster has the consumer's configuration, but no server runs the consumer. */
  isNotRunning: z.literal(true).optional(),
  /** Set if the stream's last replica was on a removed node. */
  isStranded: z.literal(true).optional(),
  changes: Background.shape.changes.optional(),
  /** The program that has deleted the consumer, if the call log has that. */
  deletedBy: ConsumerActivity.shape.deletedBy.optional(),
  refusedTo: ConsumerActivity.shape.refusedTo.optional(),
  /** The configuration of its stream, if it was read. */
  streamConfig: StreamConfig.optional(),
  /** Set if the stream is missing, and Jetlab can undo a deletion of it. */
  snapshot: UndoSnapshot.optional(),
});
export type SilentCase = z.infer<typeof SilentCase>;

/** Diagnoses why no server returns information about a consumer. */
export function diagnoseSilence(context: SilentCase): Verdict {
  return verdictOf({
    about: `${context.stream}/${context.consumer}`,
    at: context.now,
    findings: [{ since: null, ...causeOf(context) }],
    next: nextOf(context),
    facts: [
      ...(context.streamConfig ? [{ label: 'Stream', value: streamSettings(context.streamConfig) }] : []),
      ...changeFacts(context.changes ?? [], context.now),
    ],
  });
}

/**
 * Predicts the next delivery of a consumer that does not respond. A client gets nothing if the consumer is missing, has
 * lost its quorum, or its stream is stranded. Otherwise the result is `unknown`, because servers that are too busy to
 * respond can still deliver messages.
 */
function nextOf(context: SilentCase): NextDelivery {
  const { what, replicas, isStranded } = context;
  const isLost = hasLostQuorum(context) && !mayBeCutOff(replicas) && !mayHaveQuorumElsewhere(replicas);
  if (what !== 'silent' || isLost || isStranded) return { gets: 'nothing', because: what, until: null, unknown: null };
  return { gets: 'unknown', because: 'no leader answers: its servers may be down, cut off, busy, or in an election' };
}

function hasLostQuorum({ replicas, areOfStream }: SilentCase): boolean {
  return replicas.length > 0 && replicas.filter(isAway).length >= replicas.length / (areOfStream ? 1 : 2);
}

function describeThreshold({ stream, streamConfig }: SilentCase): string {
  const limit = streamConfig?.consumer_limits?.inactive_threshold ?? 0;
  return limit > 0
    ? `which ${stream} limits to ${duration(limit)}, also for a durable`
    : 'which is 5 s by default for an ephemeral one';
}

/** Says who has deleted the consumer or could not create it, as the rest of a sentence; `null` if Jetlab did not see that. */
function deletionOf(context: SilentCase): { because: string; ways: Remedy[] } | null {
  const { deletedBy, refusedTo, changes, now } = context;
  if (refusedTo)
    return {
      because: `: the server refused to create it for ${refusedTo.program}, with “${refusedTo.error}”`,
      ways: [
        advice(
          `Correct its configuration in ${refusedTo.program}${context.streamConfig?.retention === 'workqueue' ? '. The workers of a work queue share one consumer, or have filters that do not overlap' : ''}`,
        ),
      ],
    };
  const last = changes?.find(({ kind }) => kind === 'deletion');
  if (deletedBy && deletedBy.at > (last?.at ?? 0) - ANNOUNCED_MS)
    return {
      because: `: ${deletedBy.program} deleted it ${formatUptime(now - deletedBy.at)} ago`,
      ways: [
        advice(
          `Create it again, and do not let ${deletedBy.program} delete it. Some clients do that when they unsubscribe, unless they only bind to it`,
        ),
      ],
    };
  if (last === undefined) return null;
  return {
    because: `: it was deleted ${formatUptime(now - last.at)} ago${deletedBy === undefined ? '' : ', by no program in the call log'}`,
    ways: [
      advice(
        `Create it again. Unless somebody deleted it, no client used it for its inactive_threshold, ${describeThreshold(context)}`,
      ),
    ],
  };
}

/** The advisory of a deletion arrives within this time. */
const ANNOUNCED_MS = 5_000;

const REFUSED_BY_WORK_QUEUE =
  '. A work queue refuses a deliver_policy other than all, a consumer without explicit acks, and a filter that overlaps with another';

function causeOf(context: SilentCase): Finding {
  const { stream, consumer, what, said, replicas, nearest, isNotRunning, isStranded, snapshot, now } = context;
  const evidence = [{ label: 'Answer', value: said }, ...states(replicas)];
  const near = nearest.length === 0 ? '' : ` There is ${nearest.join(', ')}.`;
  if (what === 'no-stream')
    return {
      code: 'stream.gone',
      severity: 'critical',
      cause: `There is no stream ${stream}.${near}`,
      evidence,
      effect: 'Clients of its consumers get an error.',
      ways: [...(snapshot ? [undoRemedy(snapshot, now)] : []), command('List the streams', 'streams')],
    };
  if (isStranded)
    return { code: 'consumer.no-leader', area: 'servers', severity: 'critical', evidence, ...strandedCause(stream) };
  if (isNotRunning)
    return {
      code: 'consumer.not-running',
      severity: 'critical',
      cause: `No server runs the consumer ${consumer} of ${stream}. Its creation was refused, or its server is still starting.`,
      evidence,
      effect:
        'It delivers nothing. A work queue refuses a filter that overlaps with that of another consumer (10100): several workers share one consumer. Nodes can report bad health until the refused one is deleted.',
      ways: [command('If it was refused, delete it', 'consumer', 'rm', stream, consumer, '--confirm', consumer)],
    };
  const deletion = deletionOf(context);
  if (what === 'no-consumer')
    return {
      code: 'consumer.gone',
      severity: 'critical',
      cause: `${stream} has no consumer ${consumer}${deletion?.because ?? ''}.${deletion ? '' : near}`,
      evidence,
      effect:
        'Clients that use it get nothing. If it existed, its position is lost, and with retention interest also the messages that only it needed.',
      ways: deletion?.ways ?? [
        nearest.length > 0
          ? advice('Correct the name in the client')
          : command('Compare the name with those of its consumers', 'consumers', stream),
        advice(
          `If it existed: somebody deleted it, its servers lost it, or no client used it for its inactive_threshold, ${describeThreshold(context)}`,
        ),
        advice(
          `If a client should create it, look at the error that it gets${context.streamConfig?.retention === 'workqueue' ? REFUSED_BY_WORK_QUEUE : ''}`,
        ),
      ],
    };
  const away = replicas.filter(isAway).map(({ node }) => node);
  const isLost = hasLostQuorum(context);
  const ofStream =
    away.length === 0 ? '' : ` Of the servers of its stream, no answer comes from ${away.join(' and ')}.`;
  return {
    code: replicas.length > 1 && isLost ? 'consumer.no-quorum' : 'consumer.no-leader',
    area: 'servers',
    severity: 'critical',
    cause:
      context.areOfStream && replicas.length > 1
        ? `No leader answers for ${stream}/${consumer}.${ofStream}`
        : noLeaderFor(`${stream}/${consumer}`, replicas),
    evidence,
    effect: mayBeCutOff(replicas)
      ? `Clients get messages only if they reach its leader. ${IF_CUT_OFF}`
      : mayHaveQuorumElsewhere(replicas)
        ? `Clients get messages only if they reach its leader. ${IF_MAJORITY_RUNS}`
        : isLost
          ? 'Clients get nothing until a server is back. A stream in memory comes back empty if all its servers were stopped.'
          : 'Clients get messages only if they reach its leader.',
    ways: reviveAll(replicas),
  };
}
