import type { Figure } from '#basics/check/check-result.ts';
import { formatCount, formatCountOf, formatFew } from '#basics/text/count.ts';
import { formatLength, formatUptime } from '#basics/text/elapsed.ts';
import type { ConsumerActivity, Deliveries, Worker } from '#broker/observe/call/model/activity.ts';
import { ackWaitMs } from '#features/consumer/model/at-work.ts';
import { redeliveredInFlight } from '../balance/tally.ts';
import type { Remedy } from '../finding.ts';
import { advice, command, duration, messages, waiting } from '../format.ts';
import { withTerm } from '../risks.ts';
import type { Cause } from '../rule.ts';
import { isFull, isPush, isSeenWhole, nameOf, seenOf, tally, type ConsumerCase } from './case.ts';
import { redeliveryWait } from './redelivery-time.ts';
import { edit, inspectMessage, moreTime } from './remedies.ts';

/* Says why messages come again, and what ends it. All rules about repeated or given-up messages use this. */

/** Why a consumer delivers messages again. */
export interface Reason extends Pick<Cause, 'effect' | 'evidence' | 'ways'> {
  /** A clause without a full stop, such as "billing never acks". */
  because: string;
  /** Set if the settings or the program have changed since, and nothing was repeated after that. */
  isOver?: boolean;
  /** Set if it has not happened for a while, or is an ordinary retry. */
  isMinor?: boolean;
}

/** A kind of delivery counts only if it occurred within this time before the latest of any kind. */
const TOGETHER_MS = 60_000;
/** A shorter ack_wait was probably given in the wrong unit. */
const WRONG_UNIT_MS = 100;

/** What the call log shows, or else the counters; `null` if neither tells. */
export function whyRepeats(context: ConsumerCase): Reason | null {
  const seen = seenOf(context);
  return (seen && byCalls(context, seen)) ?? byCounters(context);
}

/** Puts the reason into a finding that the counters have given. */
export function explained(context: ConsumerCase, finding: Cause): Cause {
  const reason = whyRepeats(context);
  if (reason === null) return finding;
  const { because, effect, evidence, ways, isOver, isMinor } = reason;
  const repeated = seenOf(context)?.repeats?.messages ?? context.second.num_redelivered;
  const who = nameOf(context);
  const what =
    repeated > 0
      ? `${atLeast(context, 'At')}${messages(repeated)} of ${who} came again`
      : `${who} has to deliver again`;
  const blocked = isFull(context) && context.second.num_pending > 0;
  return {
    ...finding,
    severity: isOver || (isMinor && finding.severity !== 'critical') ? 'info' : finding.severity,
    cause: `${what}: ${because}.`,
    effect: `${effect}${blocked ? ` ${waiting(context.second.num_pending)}, because max_ack_pending is reached.` : ''}`,
    evidence: [...evidence, ...finding.evidence.filter(({ label }) => !evidence.some((own) => own.label === label))],
    ways: isOver ? [] : ways,
  };
}

function atLeast(context: ConsumerCase, word = 'at'): string {
  return isSeenWhole(context) ? '' : `${word} least `;
}

function byCalls(context: ConsumerCase, seen: ConsumerActivity): Reason | null {
  const { naks, lateAcks, unanswered, abandoned } = seen;
  // Behind a late ack, the deliveries without an answer only wait for their turn.
  const isRecent = (calls: Deliveries, at: number) => at - calls.lastAt < TOGETHER_MS + ackWaitMs(context.config);
  const waitsInBuffer = lateAcks !== null && unanswered?.isSkipped === false && isRecent(lateAcks, unanswered.lastAt);
  const kinds = [
    naks && { calls: naks, reason: () => naked(context, seen, naks) },
    lateAcks && { calls: lateAcks, reason: () => late(context, seen, lateAcks) },
    unanswered && !waitsInBuffer ? { calls: unanswered, reason: () => missing(context, seen, unanswered) } : null,
    abandoned && { calls: abandoned, reason: () => disconnected(context, abandoned) },
  ].filter((kind) => kind !== null);
  const latest = Math.max(...kinds.map(({ calls }) => calls.lastAt));
  const [main] = kinds.filter(({ calls }) => isRecent(calls, latest)).toSorted((a, b) => b.calls.count - a.calls.count);
  if (main === undefined) return null;
  const reason = main.reason();
  const answeredAt = Math.max(seen.acks?.lastAt ?? 0, seen.terms?.lastAt ?? 0);
  const isQuiet = redeliveredInFlight(context.second) === 0 && answeredAt > latest;
  const isNew = ({ connectedAt }: Worker) => connectedAt > latest;
  const isRestarted =
    seen.workers.some((worker) => isNew(worker) && worker.connectedAt < answeredAt) &&
    seen.workers.every((worker) => worker.closedAt !== null || isNew(worker));
  const isOver =
    (isQuiet && isRestarted && main.calls !== abandoned) ||
    (reason.isOver === true && redeliveredInFlight(context.second) === 0);
  // Late acks come back with the next message, unless one has been in time since.
  const isPast =
    isQuiet &&
    context.now - latest > TOGETHER_MS &&
    (main.calls !== lateAcks || answeredAt > latest + ackWaitMs(context.config));
  // The present settings and pulls are not those of that time.
  const because =
    main.calls === lateAcks || main.calls === unanswered
      ? `${whoOf(main.calls)} did not ack them in time`
      : reason.because;
  return {
    ...reason,
    ...((isPast || (isOver && !reason.isOver)) && { because }),
    ...(isPast && { isMinor: true, effect: `That last happened ${formatUptime(context.now - latest)} ago.` }),
    ...(isOver && !reason.isOver && { effect: 'That has not happened since the program was started again.' }),
    isOver,
    evidence: [answers(context, seen), ...reason.evidence, ...lastRepeat(context, seen)],
    ways: [...(isPast ? [] : reason.ways), showCalls(main.calls)],
  };
}

const whoOf = ({ programs }: Deliveries): string => formatFew(programs, 2);

/** "message 7" or "40 messages". */
const whichOf = (calls: Deliveries): string =>
  calls.messages === 1 ? `message ${calls.seq}` : messages(calls.messages);

function showCalls({ programs: [program = ''] }: Deliveries): Remedy {
  return command(`Show these calls of ${program}`, 'calls', program, '--errors');
}

function answers(context: ConsumerCase, { deliveries, acks, naks, terms, lateAcks }: ConsumerActivity): Figure {
  const parts = [
    formatCountOf(deliveries, 'delivery', 'deliveries'),
    `${formatCount(acks?.count ?? 0)} acked${lateAcks ? ` (${formatCount(lateAcks.count)} late)` : ''}`,
    naks && `${formatCount(naks.count)} naked`,
    terms && `${formatCount(terms.count)} terminated`,
  ];
  return { label: isSeenWhole(context) ? 'Call log' : 'Newest calls', value: parts.filter(Boolean).join(', ') };
}

function lastRepeat({ now }: ConsumerCase, { repeats }: ConsumerActivity): Figure[] {
  if (repeats === null) return [];
  const value = `sequence ${repeats.seq} on ${repeats.subject}, ${formatUptime(Math.max(0, now - repeats.lastAt))} ago`;
  return [{ label: 'Last repeated', value }];
}

/** How often a message comes again: "without end", or "up to max_deliver 5". */
function howLong({ config: { max_deliver: most = -1 } }: ConsumerCase): string {
  return most > 0 ? `up to max_deliver ${most}` : 'without end';
}

/** The time for an ack, with the name of its setting. */
function waitOf(context: ConsumerCase): string {
  const { label, value } = redeliveryWait(context);
  return `${label} is ${value}`;
}

function naked(context: ConsumerCase, { acks }: ConsumerActivity, naks: NonNullable<ConsumerActivity['naks']>): Reason {
  const { count, delayMs, firstAt, lastAt, seq } = naks;
  const who = whoOf(naks);
  const rate = lastAt - firstAt > 1_000 ? Math.round((count * 1_000) / (lastAt - firstAt)) : 0;
  const delay = delayMs > 0 ? `with a delay of ${formatLength(delayMs)}` : 'without a delay';
  const isEvery = acks === null && naks.messages > 1;
  const isFailing = count >= 3 * naks.messages;
  const term = withTerm(`Let ${who} end a message that it can never handle with term`, context.of.retention);
  const correct = `Correct the error for which ${who} naks${isEvery ? ' every message' : ''}`;
  const first = isFailing && !isEvery ? term : correct;
  return {
    because: `${who} sent ${atLeast(context)}${formatCountOf(count, 'nak')} for ${whichOf(naks)}, ${delay}`,
    effect: `After each nak, the message comes again ${delayMs > 0 ? 'after that delay' : `at once${rate > 1 ? ` (${formatCount(rate)} times a second)` : ''}`}, ${howLong(context)}.`,
    isMinor: delayMs > 0 && !isFailing && !isEvery,
    evidence: [],
    ways: [advice(`${first}${delayMs > 0 ? '' : '. Give other naks a delay'}`), inspectMessage(context, seq)],
  };
}

function late(context: ConsumerCase, seen: ConsumerActivity, acks: NonNullable<ConsumerActivity['lateAcks']>): Reason {
  const { longestMs, fetchMs } = acks;
  const who = whoOf(acks);
  const waitMs = ackWaitMs(context.config);
  const evidence = [{ label: 'Slowest ack', value: `${formatLength(longestMs)} after its delivery` }];
  if (longestMs < waitMs) {
    const because = `${who} acked after up to ${formatLength(longestMs)}, and ack_wait was shorter then`;
    return { because, effect: `Now ${waitOf(context)}.`, evidence, ways: [], isOver: true };
  }
  const longer = (text: string) => moreTime(context, text, 2 * longestMs);
  if (fetchMs !== null)
    return {
      because: `${who} fetches for ${duration(fetchMs * 1e6)}, but ${waitOf(context)}`,
      effect: 'It acks after the fetch, and that is too late for the first messages of a batch.',
      evidence,
      ways: [longer('Give it more time'), advice('Or let it fetch for a shorter time, or ack during the fetch')],
    };
  if (seen.workMs < waitMs) return { ...buffered(context, seen, who), evidence };
  const isQueued = longestMs > 1.5 * seen.workMs;
  return {
    because: `${who} needs up to ${formatLength(seen.workMs)} for a message, but ${waitOf(context)}`,
    effect: 'The server delivers a message again while it is still in work, so the work is done twice.',
    evidence,
    ways: [
      longer(`Give it more time${isQueued ? ', and let it take one message at a time' : ''}`),
      advice('Or let it report progress while it works'),
    ],
  };
}

/** The program is fast enough for one message, but not for all that it takes at once. */
function buffered(context: ConsumerCase, { workers, workMs }: ConsumerActivity, who: string): Reason {
  const batch = workers.find(({ pull }) => pull !== null)?.pull?.batch ?? 0;
  const fewer = Math.max(1, Math.floor(ackWaitMs(context.config) / 2 / Math.max(workMs, 1)));
  const takes = batch > 1 ? `pulls ${formatCount(batch)} at a time` : 'gets many at once';
  return {
    because: `${who} ${takes} and needs up to ${formatLength(workMs)} for each, but ${waitOf(context)}`,
    effect: 'That time also runs while a message waits in the client, so the last ones are acked too late.',
    evidence: [],
    ways: [
      isPush(context)
        ? edit(context, `Send it fewer at once, and restart ${who} to empty its buffer`, `max_ack_pending=${fewer}`)
        : advice(`Let ${who} take at most ${messages(fewer)} at a time`),
    ],
  };
}

function missing(
  context: ConsumerCase,
  seen: ConsumerActivity,
  calls: NonNullable<ConsumerActivity['unanswered']>,
): Reason {
  const who = whoOf(calls);
  const last = calls.answeredAt;
  const effect = `Without an ack, a message comes again after ${redeliveryWait(context).value}, ${howLong(context)}.`;
  if (last === null) {
    const because = `${who} ${seen.acks === null ? 'has acked none of them' : 'did not answer them'}${context.second.ack_floor.consumer_seq === 0 ? ', and the ack floor has never moved' : ''}`;
    return { because, effect, evidence: [], ways: ackAtAll(context, `Let ${who} ack each message`) };
  }
  const evidence = [{ label: 'Without an answer', value: `sequence ${calls.seq} on ${calls.subject}` }];
  if (calls.isSkipped)
    return {
      because: `${who} acks others, but has not answered ${whichOf(calls)}`,
      effect,
      evidence,
      ways: [
        advice(`Let ${who} ack, nak or term on every path of its handler, also after an error`),
        inspectMessage(context, calls.seq),
      ],
    };
  const silentMs = context.now - last;
  if (silentMs < ackWaitMs(context.config) && seen.workMs < ackWaitMs(context.config))
    return buffered(context, seen, who);
  return {
    because: `${who} has not answered ${whichOf(calls)}, and ${waitOf(context)}`,
    effect,
    evidence,
    ways: [advice(`Look whether the handler of ${who} hangs. If it only takes that long, let it report progress`)],
  };
}

function disconnected(context: ConsumerCase, calls: Deliveries): Reason {
  if (calls.messages === 1 && calls.count > 2)
    return {
      because: `${whoOf(calls)} ended ${formatCount(calls.count)} times while it held message ${calls.seq}`,
      effect: `The message comes again after each start, ${howLong(context)}.`,
      evidence: [],
      ways: [
        advice(
          withTerm(
            `Correct the crash of ${whoOf(calls)}, and let it end a message that it can never handle with term`,
            context.of.retention,
          ),
        ),
        inspectMessage(context, calls.seq),
      ],
    };
  return {
    because: `the connection of ${whoOf(calls)} ended before it had answered ${whichOf(calls)}`,
    effect: `The server does not notice that, and delivers them again after ${redeliveryWait(context).value}.`,
    evidence: [],
    ways: [advice('Before the program ends, let it stop pulling, answer what it holds, and drain its connection')],
  };
}

/** Finds clients that have acked nothing: the ack floor has never moved, and no delivered message is done. */
function byCounters(context: ConsumerCase): Reason | null {
  const { second, of, naks } = context;
  const { ack_floor: floor, delivered, num_ack_pending: open, num_redelivered: again } = second;
  const passed = delivered.stream_seq - Math.max(floor.stream_seq, of.first_seq - 1);
  const isNoneDone = tally(context).takesAll ? open >= passed : again > 1 && again >= open / 2;
  if (floor.consumer_seq > 0 || open < 2 || again === 0 || !isNoneDone || naks.length > 0) return null;
  return {
    because: 'its ack floor has never moved',
    effect: `Without an ack, a message comes again after ${redeliveryWait(context).value}, ${howLong(context)}.`,
    evidence: [],
    ways: ackAtAll(context, 'Let the client ack each message, and check that it may publish to $JS.ACK.>'),
  };
}

function ackAtAll(context: ConsumerCase, text: string): Remedy[] {
  const ack = advice(`${text}. If its work takes longer than that, let it report progress`);
  if (ackWaitMs(context.config) >= WRONG_UNIT_MS) return [ack];
  return [moreTime(context, 'Give it more time. The API counts ack_wait in nanoseconds'), ack];
}
