import { subjectMatches } from '#basics/subject/subject.ts';
import type { GivenUp } from '#features/consumer/model/given-up.ts';

/** A consumer of the stream. */
export interface Reader {
  name: string;
  /** The consumer's filter subjects. Empty means every subject. */
  filters: readonly string[];
  /** Set for `ack_policy: none`. */
  takesNoAcks?: boolean;
  ackFloor: number;
  delivered: number;
  /** The consumer's `num_ack_pending`. */
  inFlight: number;
  givenUp: GivenUp;
  /** What the consumer's state file says of the message; `null` if it was not read, or does not list the message. */
  recorded: 'in-flight' | 'given-up' | null;
}

const WORDS = {
  'not-delivered': 'has not reached it',
  'in-flight': 'has received it, and may still ack it',
  'in-flight-or-acked': 'is past it, and may still wait for its ack',
  'given-up': 'gave it up after max_deliver, and does not try it again by itself',
  'maybe-given-up': 'is past it, and may have given it up after max_deliver: its counters do not tell which messages',
  passed: 'is past it, and waits for no ack',
} as const;

/** A consumer that may not have acked the message, and the message's delivery state in that consumer. */
export interface Holder {
  name: string;
  stage: keyof typeof WORDS;
  /** Whether a delivery only follows from the counters, which do not show a skipped message. */
  isInferred: boolean;
}

/**
 * Returns the consumers whose filter matches the message, except those whose counters show that they have acked it.
 *
 * @param isKeptByReaders whether the message can be in the stream only because one of `readers` has not acked it
 */
export function holdersOf(
  readers: readonly Reader[],
  message: { seq: number; subject: string },
  isKeptByReaders: boolean,
): Holder[] {
  const matching = readers.filter(
    ({ filters }) => filters.length === 0 || filters.some((filter) => subjectMatches(message.subject, filter)),
  );
  // If the stream keeps the message only for a missing ack and just one consumer matches, that consumer has not acked
  // it.
  const isUnacked = isKeptByReaders && matching.length === 1;
  return matching.flatMap((reader) => {
    const stage = stageOf(reader, message.seq, isUnacked);
    const isInferred = reader.recorded === null && (stage === 'given-up' || stage === 'in-flight');
    return stage === null ? [] : { name: reader.name, stage, isInferred };
  });
}

function stageOf(reader: Reader, seq: number, isUnacked: boolean): Holder['stage'] | null {
  const { delivered, ackFloor, inFlight, givenUp, recorded } = reader;
  if (delivered < seq) return 'not-delivered';
  if (recorded !== null) return recorded;
  const mayBeInFlight = inFlight > 0 && ackFloor < seq;
  if (givenUp.most !== 0) return isUnacked && !mayBeInFlight && givenUp.least > 0 ? 'given-up' : 'maybe-given-up';
  if (mayBeInFlight) return isUnacked ? 'in-flight' : 'in-flight-or-acked';
  return isUnacked ? 'passed' : null;
}

export const describeHolder = ({ name, stage, isInferred }: Holder): string =>
  `${name} ${WORDS[stage]}.${isInferred ? ' Or it skipped it, under another filter or in a reset.' : ''}`;
