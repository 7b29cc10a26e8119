import { applyTransform, parseTransform } from '#basics/subject/transform/transform.ts';
import { refuse, type PublishOutcome } from '#features/message/model/publish-outcome.ts';
import { hasApiLevel, isTraceOnly, ttlSeconds } from '#features/message/model/server-headers.ts';
import { subjectIn } from '#features/stream/model/stored-subject.ts';
import { quorumOf } from '../replicas.ts';
import * as room from './capacity-checks.ts';
import type { PublishCase, Taken } from './case.ts';
import * as header from './header-checks.ts';
import type { Arrival, Check } from './header-checks.ts';

/*
 * Predicts what a publish does, by the rules of nats-server. The order of the server's checks decides which refusal the
 * publisher sees, and there are three orders. A stream with one replica checks a message while storing it
 * (`processJetStreamMsg`). A replicated stream checks it before proposing it to the replicas
 * (`processClusteredInboundMsg`). A batch is checked at its commit.
 */

const sealed: Check = ({ stream }) => (stream.config.sealed === true ? refuse(10109) : null);

const ALONE: readonly Check[] = [
  sealed,
  room.tooLarge,
  header.increment,
  header.expectedStream,
  header.ttlAllowed,
  header.lastOfSubject,
  header.lastOfStream,
  header.schedule,
  header.scheduler,
  header.streamSource,
  header.duplicate,
  header.lastId,
  header.rollup,
  header.noIncrement,
  header.brokenCounter,
  room.counterTooLarge,
  room.scheduleTooLarge,
  room.headersTooLarge,
  room.serverFull,
];

const BEFORE_THE_REPLICAS: readonly Check[] = [
  room.headersTooLarge,
  header.increment,
  header.expectedStream,
  header.ttlOfReplicas,
  header.duplicate,
  header.streamSource,
  header.noIncrement,
  header.brokenCounter,
  room.counterTooLarge,
  header.lastOfStream,
  header.lastOfSubject,
  header.schedule,
  header.scheduler,
  header.rollup,
  room.noCapacity,
];

/**
 * Predicts the outcome of publishing with this subject and these headers now. If several streams capture the message
 * and one stores it, the outcome is `stored`, although another stream's refusal may reach the publisher first.
 */
export function predictPublish(context: PublishCase): PublishOutcome {
  const outcome = predictDelivered(context);
  // Keep a refusal that would break the stream, because a server that ignores the header delivers the message.
  const isKept = outcome.at === 'unheard' || outcome.at === 'unknown' || (outcome.at === 'refused' && outcome.isFatal);
  return isTraceOnly(context.headers) && !isKept
    ? unknown('Nats-Trace-Only asks the servers to trace the message and not to store it')
    : outcome;
}

function predictDelivered(context: PublishCase): PublishOutcome {
  const here = predictAt(context);
  if (here.at === 'stored') return here;
  const there = context.edges.map(({ edge, stream }) => ({
    edge,
    outcome: predictAt({ ...context, stream, account: null }),
  }));
  const stored = there.find(({ outcome }) => outcome.at === 'stored');
  if (stored?.outcome.at === 'stored') return { ...stored.outcome, edge: stored.edge };
  return here.at === 'unheard' ? (there[0]?.outcome ?? here) : here;
}

const TAKEN_ELSEWHERE = 'a stream takes it after a mapping, behind a leaf node or in another account';

function predictAt(context: PublishCase): PublishOutcome {
  const { stream, mapped } = context;
  const targets = (mapped ?? []).filter(({ share }) => share > 0);
  if (targets.length > 1 || (targets[0]?.share ?? 100) < 100)
    return unknown('a mapping of the account sends each message to one of several subjects by chance');
  if (context.unread) return unknown(`this login may not publish to ${context.unread.request}`);
  if (context.unanswered !== undefined) return unknown('the servers did not say which stream takes the subject');
  if (stream === null) return { at: 'unheard', ...(mapped === null && { unless: [TAKEN_ELSEWHERE] }) };
  const { name, no_ack } = stream.config;
  if (!stream.isUp) return unknown(`${name} has no leader that answers`);
  if (!quorumOf(stream.replicas)) return unknown(`the server that answers sees no quorum for ${name}`);
  const { subject, isByChance } = subjectIn(stream.config, targets[0]?.subject ?? context.subject);
  const { headers, minor, size, headerBytes } = context;
  const arrival: Arrival = { headers, minor, size, headerBytes, subject, stream, isInBatch: false };
  const end = endOf(arrival, context.account);
  if (end?.at === 'refused')
    return { ...end, stream: name, ...(ruinsStream(end.code, arrival) ? { isFatal: true } : {}) };
  if (end?.at === 'duplicate') return { ...end, stream: name };
  if (end !== null) return end;
  if (isByChance && (stream.config.max_msgs_per_subject ?? -1) > 0 && stream.config.discard === 'new')
    return unknown('the stream draws lots for the subject, and one of them may be full');
  const isUnwanted = goneFor(arrival) === 'no-interest';
  const deletes = isUnwanted ? room.rolledUpBy(arrival) : room.deletedBy(arrival);
  const [ttl, maxAge] = [ttlOf(arrival), (stream.config.max_age ?? 0) / 1e9];
  return {
    at: 'stored',
    stream: name,
    subject,
    seq: stream.state.last_seq + 1,
    isAcked: no_ack !== true,
    goneFor: goneFor(arrival),
    value: room.countedTo(arrival),
    ttl,
    ...(maxAge > 0 && maxAge < (ttl ?? 0) && { maxAge }),
    republished: isUnwanted ? null : republishedTo(stream.config, subject),
    ...(deletes !== null && { deletes }),
  };
}

const unknown = (because: string) => ({ at: 'unknown', because }) as const;

/** Returns the outcome that keeps the message from being stored now, such as a refusal; `null` if it is stored. */
function endOf(arrival: Arrival, account: PublishCase['account']): ReturnType<Check> | Staged {
  const { stream, headers } = arrival;
  const isReplicated = (stream.config.num_replicas ?? 1) > 1;
  const accountFull = room.accountFull(account);
  const atTheDoor = [sealed, room.serverFull, accountFull, room.tooLarge];
  if ((headers['Nats-Batch-Id'] ?? '') !== '')
    return first(atTheDoor, arrival) ?? batched({ ...arrival, isInBatch: true });
  if (isReplicated) return first([...atTheDoor, ...BEFORE_THE_REPLICAS, header.lastId], arrival);
  const refused = first(ALONE, arrival);
  // Skip the storage limits if no consumer has interest, because the stream then stores nothing.
  return (
    refused ?? (stream.isWanted === false ? null : first([accountFull, header.ttlReadable, room.noCapacity], arrival))
  );
}

/**
 * Whether this refusal leaves the stream permanently unable to store messages. Since 2.14, that happens to a replicated
 * stream when its replicas refuse a message for a wrong `Nats-Expected-Last-Msg-Id`. The write error survives restarts
 * and a change of the replicas.
 */
function ruinsStream(code: number, { stream, minor, isInBatch }: Arrival): boolean {
  return code === 10070 && !isInBatch && (stream.config.num_replicas ?? 1) > 1 && (minor === null || minor >= 14);
}

type Staged = Extract<PublishOutcome, { at: 'staged' }>;

/** The server's default limit for the number of messages in a batch. */
const MAX_BATCH_SIZE = 1_000;

/**
 * Predicts the outcome for a message of an atomic batch, which is stored when the batch's last message commits it. Only
 * the first message of a batch can be predicted on its own. Its batch id is assumed to be new, because no server
 * reports which batches are open.
 */
function batched(arrival: Arrival): ReturnType<Check> | Staged {
  const { headers, stream } = arrival;
  const { 'Nats-Batch-Id': batch = '', 'Nats-Batch-Sequence': sequence = '', 'Nats-Batch-Commit': commit } = headers;
  if (stream.config.allow_atomic !== true) return refuse(10174);
  if (batch.length > 64) return refuse(10179);
  if (!/^\d+$/.test(sequence)) return refuse(10175);
  // The server does not count an end-of-batch marker as a message, so sequence 0 underflows and exceeds the batch
  // limit.
  if (Number(sequence) === 0) return commit === 'eob' ? refuse(10199, MAX_BATCH_SIZE) : refuse(10176);
  if (Number(sequence) !== 1) return unknown(`it depends on the messages that were sent before in the batch ${batch}`);
  if (commit !== undefined && commit !== '1' && commit !== 'eob') return refuse(10200);
  if (!hasApiLevel(headers['Nats-Required-Api-Level'], arrival.minor)) return refuse(10185);
  if (commit === 'eob') return refuse(10176);
  if (commit === undefined) return { at: 'staged', stream: stream.config.name, batch };
  return first([header.lastId, ...BEFORE_THE_REPLICAS], arrival);
}

function first(checks: readonly Check[], arrival: Arrival): ReturnType<Check> {
  for (const check of checks) {
    const end = check(arrival);
    if (end !== null) return end;
  }
  return null;
}

function republishedTo({ republish }: Taken['config'], subject: string): string | null {
  const transform = republish ? parseTransform(republish.src ?? '', republish.dest).transform : null;
  return transform === null ? null : applyTransform(transform, subject);
}

function goneFor(arrival: Arrival): 'no-interest' | 'max-bytes' | null {
  if (arrival.stream.isWanted === false) return 'no-interest';
  const { max_bytes: most = -1 } = arrival.stream.config;
  return most > 0 && arrival.size !== null && room.neededBytes(arrival) > most ? 'max-bytes' : null;
}

/**
 * Returns the TTL that the message gets. The server raises a `Nats-TTL` that is below the stream's
 * `subject_delete_marker_ttl` to that value, unless the stream keeps only one message per subject.
 */
function ttlOf({ headers, stream: { config } }: Arrival): number | null {
  const ttl = ttlSeconds(headers['Nats-TTL']) ?? 0;
  if (ttl <= 0) return null;
  const marker = Math.floor((config.subject_delete_marker_ttl ?? 0) / 1e9);
  return config.max_msgs_per_subject === 1 ? ttl : Math.max(ttl, marker);
}
