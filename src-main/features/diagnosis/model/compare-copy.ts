import { isBucketStream } from '#basics/nats/bucket-stream.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { canMatch } from '#basics/subject/stored-subjects.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import { COPY_LATE_MS, type CopyFacts } from '#features/stream/model/copy-facts.ts';
import { lower } from './format.ts';
import { stopsWhenFull } from './full-mirror.ts';
import { RESTART_LOSS, START_ORIGIN } from './replicas.ts';
import { COPY_DELETION } from './risks.ts';
import type { Trouble } from './trouble.ts';

/** The largest lag, in messages, that messages in transit can explain. */
const MAX_LAG = 1_000;

type Reported = Extract<CopyFacts['origin'], { at: 'told' }>;

/** What is known about the stream that has the mirror or source. */
interface Copier {
  config?: Partial<StreamConfig> | undefined;
  leader?: string | null;
}

/**
 * Returns the problem of a mirror or source that lacks messages of its origin or has lost contact with it; `null` if
 * there is no sign of a problem. Both the health checks and the diagnosis use it.
 *
 * @param silentMs how long the copy may be without contact to its origin while no message is known to be missing
 */
export function compareCopy(stream: string, copy: CopyFacts, silentMs: number, copier: Copier): Trouble | null {
  const { name, origin, activeMs, filters, position } = copy;
  const isSilent = activeMs === null || activeMs > silentMs;
  const evidence = evidenceOf(copy);
  if (origin.at === 'missing') {
    return {
      cause: `${stream} copies ${name}, and there is no such stream.`,
      evidence,
      effect: 'It gets nothing from there.',
      ways: [
        ['Compare the name with those of the streams', 'streams'],
        'If the origin is in another domain or account, name its API in external',
      ],
    };
  }
  if (origin.at === 'told' && canMatch(filters, origin.subjects) === false) {
    return {
      cause: `${stream} copies only ${filters.join(', ')} of ${name}, which by its settings stores only ${origin.subjects?.join(', ') || 'nothing'}${origin.isMatched === false ? '' : ' from now on'}.`,
      evidence,
      effect: 'It gets no message that a client publishes there now.',
      ways: [
        copy.isMirror
          ? `Replace it by a mirror with another filter. ${COPY_DELETION}. If the origin allows direct gets, use a source: a mirror answers them too`
          : 'Correct the filter of the source',
      ],
    };
  }
  if (
    origin.at === 'told' &&
    copy.isMirror &&
    position !== null &&
    position > origin.last_seq &&
    position >= copy.startSeq
  ) {
    return {
      severity: 'critical',
      cause: `${stream} is at sequence ${formatCount(position)}, and its origin ${name} only at ${formatCount(origin.last_seq)}: ${name} was created again, restored, or has lost messages.`,
      evidence,
      effect: `A mirror keeps the sequences of its origin. It skips the messages that ${name} stores now, up to ${formatCount(position)}.`,
      ways: [startOver(stream, name)],
    };
  }
  if (origin.at === 'told' && origin.differsAt !== undefined) {
    return {
      severity: 'critical',
      cause: copy.isMirror
        ? `Message ${origin.differsAt} of ${lower(stream)} is another one than message ${origin.differsAt} of its origin ${name}: ${name} was created again, restored, or has lost its messages.`
        : `${stream} has skipped message ${origin.differsAt} of its origin: ${name} was created again, or has lost its messages.`,
      evidence,
      effect: copy.isMirror
        ? 'It has messages of the earlier stream, and lacks those that have the same sequences now.'
        : 'It has messages of the earlier stream, and went on at a later sequence of the new one. It may lack more of the first messages.',
      ways: [startOver(stream, name)],
    };
  }
  if (origin.at === 'told' && origin.earlierSeq !== undefined && (copy.lacks || isSilent || !origin.isYounger)) {
    const lacks = copy.lacks ? ` ${stream} lacks ${missingOf(copy, origin, 0)} of the present one.` : '';
    return {
      cause: `The last message that ${lower(stream)} has from its origin is of an earlier ${name}: ${name} was created again, or has lost messages.${lacks}`,
      evidence: { ...evidence, 'Copied up to': `${origin.earlierSeq} of the earlier ${name}` },
      effect: `A source can go on after sequence ${formatCount(origin.earlierSeq)}. It then never copies the messages up to there.`,
      // A server notices a new origin by its creation time, which a loss of storage does not change.
      ways: origin.isYounger
        ? [
            'Ask again in a minute: a server newer than 2.10 can begin again by itself',
            `If it does not: ${startOver(stream, name).replace(/^\w/, (first) => first.toLowerCase())}`,
          ]
        : [startOver(stream, name)],
    };
  }
  const isLate = copy.lacks ? copy.lacks.forMs > COPY_LATE_MS : copy.lacks === null && copy.lag > MAX_LAG;
  if (isLate) return behind(stream, copy, evidence, copier);
  if (!isSilent) return null;
  return {
    cause:
      activeMs === null
        ? `${stream} has no contact with its origin ${name}.`
        : `${stream} last heard from its origin ${name} ${formatUptime(activeMs)} ago.`,
    evidence,
    effect: `Without contact, it gets no new message of the origin. ${copy.lacks === false ? 'It lacks no newer one yet.' : `How many are missing is unknown${origin.at === 'unknown' ? `, because ${origin.because}` : ''}.`}`,
    ways: reconnectRemedies(copy),
  };
}

/**
 * Returns the advice to recreate a mirror or source that no longer follows its origin. For a bucket it advises keeping
 * the old copy at first, which may have the only values of keys that the origin has lost.
 */
function startOver(stream: string, origin: string): string {
  return isBucketStream(origin)
    ? `Create a new copy under another name. Keep this one until you have saved its data, which ${origin} may have lost. Then delete it, with its consumers: a mirror can answer gets on ${origin} with its old values`
    : `Save what you need of ${lower(stream)}, then delete it and create it again. That deletes its messages and its consumers`;
}

function behind(stream: string, copy: CopyFacts, evidence: Trouble['evidence'], copier: Copier): Trouble {
  const { name, origin, activeMs, position, lag } = copy;
  const hasContact = activeMs !== null && activeMs < COPY_LATE_MS;
  const reported = origin.at === 'told' && position !== null ? { origin, position } : null;
  const missing = reported
    ? missingOf(copy, reported.origin, reported.position)
    : lag > 0
      ? formatCountOf(lag, 'message')
      : 'new messages';
  // Count the messages that the origin deleted before they were copied. Deletions before the copy began do not count.
  const lost =
    reported && reported.position > 0 && copy.filters.length === 0
      ? reported.origin.first_seq - reported.position - 1
      : 0;
  return {
    cause: `${stream} lacks ${missing} of its origin ${name}${hasContact ? '' : ', and has no contact with it'}.`,
    evidence,
    effect: `Its readers do not see them.${lost > 0 ? ` ${name} has deleted ${formatCount(lost)} more that it had not copied.` : ''}`,
    ways: hasContact ? catchUpRemedies(stream, copier) : reconnectRemedies(copy),
  };
}

/** Whether a stream with sources drops a copied message whose `Nats-Msg-Id` it has stored lately. */
export function dropsReusedIds({ mirror, duplicate_window: window = 0 }: Partial<StreamConfig>): boolean {
  return !mirror && window > 0;
}

/** The advice for a stream that `dropsReusedIds`. */
export const COMPARE_IDS =
  'Compare the Nats-Msg-Id of missing messages: it drops one whose id it has stored within its duplicate_window, from any origin';

function catchUpRemedies(stream: string, { config = {}, leader }: Copier): Trouble['ways'] {
  const check = `Check the link to the origin, and that ${lower(stream)} has room for the messages`;
  const askAgain = 'If it was just created or started, ask again to see whether it catches up';
  if (!stopsWhenFull(config)) return [askAgain, check, ...(dropsReusedIds(config) ? [COMPARE_IDS] : [])];
  const restart = `restart ${leader ?? 'its server'}. It can take a minute to go on. ${RESTART_LOSS}`;
  if (config.discard !== 'new')
    return [askAgain, check, `If it stays at this sequence, and was once full with discard new, ${restart}`];
  return [
    `A mirror with one replica that has refused a message for being full does not go on by itself, even with a higher limit. If it stays at this sequence, give it room, then ${restart}`,
    check,
  ];
}

/**
 * Describes how many messages the copy lacks. The number is exact only if the copy has no filter, and the origin has
 * deleted no message in between.
 */
function missingOf(
  { filters, startSeq }: CopyFacts,
  { first_seq, last_seq, messages }: Reported,
  position: number,
): string {
  const max = Math.min(messages, last_seq - Math.max(position, first_seq - 1, startSeq - 1));
  const isExact = max === 1 || (filters.length === 0 && position > 0 && messages === last_seq - first_seq + 1);
  return `${isExact ? '' : 'up to '}${formatCountOf(max, 'message')}`;
}

function reconnectRemedies({ name, origin }: CopyFacts): Trouble['ways'] {
  return [
    ...(origin.at === 'unknown' ? [START_ORIGIN] : []),
    origin.at === 'told'
      ? `Check that the servers of both reach each other, and that ${name} allows one more consumer`
      : `Check that ${name} exists and has a leader. If it is in another domain, check that name and the leaf node connection too. Another account must export the consumer API, the deliveries and flow control`,
    'Wait a minute: a copy tries to connect again by itself',
  ];
}

/** The last sequence that a copy has of its origin. A mirror reports the one before its start as its own last. */
export function copiedUpTo({ position, startSeq }: CopyFacts): number | null {
  return position !== null && position < startSeq ? 0 : position;
}

function evidenceOf(copy: CopyFacts): Trouble['evidence'] {
  const { name, origin, lag, activeMs, error } = copy;
  return {
    ...(origin.at === 'told' ? { [`last_seq of ${name}`]: origin.last_seq } : {}),
    ...(origin.at === 'told' && origin.isYounger ? { [`${name} was created or restored`]: 'after this copy' } : {}),
    'Copied up to': copiedUpTo(copy) ?? 'unknown',
    lag,
    'Last contact': activeMs === null ? 'none under its present leader' : `${formatUptime(activeMs)} ago`,
    ...(error === null ? {} : { error }),
  };
}
