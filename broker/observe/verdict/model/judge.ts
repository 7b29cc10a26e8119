import { formatCount } from '#basics/text/count.ts';
import { isSettled, LEDGER_LENGTH, type Sent } from '../../program/model/ledger.ts';
import { alternatingOf } from './alternating.ts';
import { resolveBatches } from './batches.ts';
import { isInPeriod, type Evidence } from './evidence.ts';
import { deliveriesOf, judgeDeliveries } from './judge-deliveries.ts';
import { judgeIds } from './judge-ids.ts';
import { judgeLeases } from './judge-leases.ts';
import { judgePublishes } from './judge-publishes.ts';
import { judgeWork } from './judge-work.ts';
import { messagesOf, type Message } from './messages.ts';
import { joinRecreatedConsumers } from './recreated-consumers.ts';
import { Tally } from './tally.ts';
import { keysChangedAgain } from './unacked-updates.ts';
import type { DoneInput, ProgramVerdict } from './verdict.ts';
import { workRecordsOf } from './work-records.ts';
import { workOf } from './work-summary.ts';

/** A publish that gets no response within this time counts as troubled (see `isTroubled`). */
export const TROUBLE_MS = 1_000;
const MAX_UNANSWERED = 5;

/**
 * Judges what happened to the messages of the user's programs, by comparing the traffic that the client links recorded
 * with the contents of the streams. Messages that this evidence does not decide are counted as `open` or `unknown`.
 */
export function judge(read: Evidence): ProgramVerdict {
  const ledger = { ...read.ledger, sent: resolveBatches(read.ledger.sent), taken: joinRecreatedConsumers(read) };
  const evidence = { ...read, ledger };
  const { from, to, now } = evidence;
  const isJudged = ({ at }: { at: number }) => isInPeriod(at, evidence);
  const all = messagesOf(evidence);
  const messages = all.filter(({ first }) => isJudged(first));
  const deliveries = deliveriesOf(evidence);
  const tally = new Tally();
  const records = workRecordsOf(deliveries, all, evidence);
  const counted = judgeWork(records, evidence, tally);
  judgePublishes(all, { ...evidence, records, counted }, tally);
  judgeDeliveries(deliveries, evidence, tally);
  const dropped = judgeIds(all, records, evidence, tally);
  const leases = judgeLeases(records, evidence, tally);

  const troubled = messages.filter(({ first }) => isTroubled(first, now));
  const taken = deliveries.filter(([first]) => isJudged(first)).map((each) => each.filter((taken) => taken.hasArrived));
  const isStored = ({ sequences }: Message) => sequences.length > 0;
  const cutOff = `Jetlab has not heard the beginning of this time, or no longer has it: it keeps ${formatCount(LEDGER_LENGTH)} messages.`;
  return {
    from,
    to,
    published: messages.length + dropped,
    stored: messages.filter(isStored).length,
    troubled: {
      count: troubled.length,
      refused: troubled.filter(({ first }) => first.answer === 'refused').length,
      stored: troubled.filter(isStored).length,
      notStored: troubled.filter((message) => !isStored(message)).length,
      sentAgain: troubled.filter(({ attempts }) => attempts.length > 1).length,
    },
    taken: taken.filter(({ length }) => length > 0).length,
    takenAgain: taken.filter(({ length }) => length > 1).length,
    lost: tally.countOf('lost'),
    storedTwice: tally.countOf('stored-twice'),
    handledTwice: tally.countOf('handled-twice'),
    outOfOrder: tally.countOf('out-of-order'),
    open: tally.open,
    longestPauseMs: longestPause(evidence),
    mistakes: tally.mistakes,
    unknown: [...(ledger.wholeSince > from ? [cutOff] : []), ...evidence.unread, ...tally.unknown],
    unread: evidence.unread,
    unanswered: unansweredOf(all, evidence),
    work: records.all.map((record) => workOf(record, evidence)).filter(({ inputs }) => inputs > 0),
    leases,
    changedAgain: keysChangedAgain(all, records, evidence),
    alternating: alternatingOf(messages),
  };
}

/**
 * Lists the work that was done in the judged period: the delivered messages that the programs acked. If the programs
 * answer no delivery at all, lists instead the published messages that a stream acked.
 */
export function doneInputsOf(evidence: Pick<Evidence, 'ledger' | 'programs' | 'from' | 'to'>): DoneInput[] {
  const inputs = deliveriesOf(evidence);
  if (inputs.some((input) => input.some(({ reply }) => reply !== null))) {
    return inputs.flatMap((input) => {
      const { program, stream, sequence, subject, id, consumer, reply, repliedAt, trip } = input.at(-1) ?? input[0];
      const isDone = reply === 'ack' && trip !== 'program.lose-delivery-ack' && isInPeriod(repliedAt ?? 0, evidence);
      const deliveries = input.filter(({ hasArrived }) => hasArrived).length;
      return isDone ? [{ program, stream, sequence, subject, id, consumer, deliveries }] : [];
    });
  }
  const acked = evidence.ledger.sent.flatMap(({ program, stream, sequence, subject, id, answeredAt }) =>
    evidence.programs.includes(program) && stream !== null && sequence !== null && isInPeriod(answeredAt ?? 0, evidence)
      ? [{ program, stream, sequence, subject, id, consumer: null, deliveries: 0 }]
      : [],
  );
  return [...new Map(acked.map((input) => [`${input.stream} ${input.sequence}`, input])).values()];
}

function unansweredOf(messages: readonly Message[], evidence: Evidence): string[] {
  const own = evidence.ledger.sent.filter(({ program }) => evidence.programs.includes(program));
  const served = new Set([
    ...messages.map(({ first }) => first.subject),
    ...own.flatMap(({ answer, subject }) => (answer === 'service' ? subject : [])),
  ]);
  const refused = own.filter(
    ({ at, answer, subject }) => answer === 'refused' && isInPeriod(at, evidence) && !served.has(subject),
  );
  return [...new Set(refused.map(({ subject }) => subject))].slice(0, MAX_UNANSWERED);
}

/** Whether a publish was refused, or has waited for its answer for more than a second. */
export function isTroubled(sent: Pick<Sent, 'reply' | 'answer' | 'answeredAt' | 'at'>, now: number): boolean {
  const { reply, answer, answeredAt, at } = sent;
  return reply !== null && (answer === 'refused' || (answeredAt ?? now) - at > TROUBLE_MS);
}

/**
 * Returns the longest time without acks, in milliseconds. Acks from streams to the programs and acks from the programs
 * to consumers are measured separately, because one kind can stall while the other continues.
 */
function longestPause({ ledger, programs, from, to }: Evidence): number | null {
  const isOwn = ({ program }: { program: string }) => programs.includes(program);
  const answers = ledger.sent.flatMap((sent) => (isOwn(sent) && isSettled(sent) ? [sent.answeredAt ?? 0] : []));
  const acks = ledger.taken.flatMap((taken) => (isOwn(taken) && taken.repliedAt !== null ? [taken.repliedAt] : []));
  const pauses = [answers, acks].flatMap((times) => {
    const sorted = times.toSorted((a, b) => a - b);
    return sorted
      .slice(1)
      .flatMap((at, i) => (at > from && (sorted[i] ?? at) < to ? [at - Math.max(from, sorted[i] ?? at)] : []));
  });
  return pauses.length === 0 ? null : pauses.reduce((a, b) => Math.max(a, b));
}
