import {
  isKeyWrite,
  hasMaxMarks,
  isSettled,
  shapeOf,
  TIMELY_MS,
  wasFine,
  type Sent,
  type Delivery,
} from '../../program/model/ledger.ts';
import { killAfter, type Evidence } from './evidence.ts';
import { causeFinder } from './find-causes.ts';
import type { Deliveries } from './judge-deliveries.ts';
import type { Message } from './messages.ts';

/**
 * Limits the number of comparisons made when results are matched to inputs by their order. A busy program with many
 * inputs in progress can exceed the limit. None of its results is then matched by order.
 */
const MAX_COMPARISONS = 500_000;
/**
 * For this long after an input was acked, a publish can still be matched to the input if the input has no result yet.
 */
const RESULT_AFTER_ACK_MS = 30_000;
/**
 * Jetlab concludes that a worker publishes first and acks afterwards only once it has seen this many results published
 * before the ack of their input.
 */
const MIN_ORDER_SAMPLES = 5;

/** Says that a publish is a result of an input. */
export interface ResultMatch {
  input: Deliveries;
  /** The delivery of the input that the program was handling. */
  delivery: Delivery;
  attempt: Sent;
  message: Message;
  /**
   * How the publish was matched to the input.
   *
   * - `content`: the publish has an id of this input, such as an order id or a trace id. A trace ties in the same way.
   * - `order`: the program had only this input in progress.
   * - `guess`: the program had several inputs in progress, and this one was next. A guess keeps the counts right, but
   *   is not enough to prove a mistake.
   */
  by: 'content' | 'order' | 'guess';
}

type Publish = Pick<ResultMatch, 'attempt' | 'message'>;

/**
 * Matches the publishes of one program to the inputs that caused them, for each stream that it publishes to. A count
 * needs an input for each result, so results without ids are dealt out in order, which a trace does not do.
 */
export function matchResults(
  inputs: readonly Deliveries[],
  messages: readonly Message[],
  evidence: Evidence,
): ResultMatch[] {
  const consumers = [...Map.groupBy(inputs, ([{ stream, consumer }]) => `${stream} ${consumer}`).values()];
  const causesOf = causeFinder(inputs, messages, evidence);
  return [...Map.groupBy(messages, ({ stream }) => stream)].flatMap(([stream, all]) => {
    const publishes = all
      .flatMap((message) => message.attempts.map((attempt) => ({ attempt, message })))
      .toSorted((a, b) => a.attempt.at - b.attempt.at);
    // A publish on the subjects that a consumer of this program reads is a future input of that consumer, not a result.
    const sources = consumers.map((own) => {
      const shapes = new Set(own.flatMap(([taken]) => (taken.stream === stream ? shapeOf(taken.subject) : [])));
      return { own, results: publishes.filter(({ attempt }) => !shapes.has(shapeOf(attempt.subject))) };
    });
    const byContent = sources.flatMap(({ own, results }) => {
      const isOwn = new Set(own);
      const matches = results.flatMap((result) =>
        causesOf(result.attempt).flatMap((cause): ResultMatch[] =>
          isOwn.has(cause.input) ? [{ ...result, ...cause, by: 'content' }] : [],
        ),
      );
      return matches.length >= results.length / 10 ? matches : [];
    });
    // A list of all ids so far can be too long to read, and the part that was read lacks the newest id.
    const lacksIds = publishes.some(({ attempt }) => hasMaxMarks(attempt) && causesOf(attempt).length === 0);
    if (byContent.length > 0 && !lacksIds)
      return withOtherKeys(
        byContent.toSorted((a, b) => a.attempt.at - b.attempt.at),
        publishes,
        inputs,
        evidence,
      );
    const possible = sources.filter(({ results }) => results.length > 0);
    const common = possible.map(({ results }) => new Set(results));
    const results = publishes.filter((publish) => common.every((set) => set.has(publish)));
    return tieByOrder(
      possible.flatMap(({ own }) => own),
      results,
      evidence,
    );
  });
}

/**
 * In a bucket where some keys were matched to inputs by content, matches the remaining keys by order. The writes of
 * those keys, such as a counter, contain no id of an input. Such a key is matched only if it is written about once for
 * each input.
 */
function withOtherKeys(
  matches: ResultMatch[],
  publishes: readonly Publish[],
  inputs: readonly Deliveries[],
  evidence: Evidence,
): ResultMatch[] {
  const consumers = new Set(matches.map(({ delivery }) => `${delivery.stream} ${delivery.consumer}`));
  const own = inputs.filter(([{ stream, consumer }]) => consumers.has(`${stream} ${consumer}`));
  const matched = new Set(matches.map(({ attempt }) => shapeOf(attempt.subject)));
  const others = publishes.filter(({ attempt }) => isKeyWrite(attempt) && !matched.has(shapeOf(attempt.subject)));
  const byOrder = [...Map.groupBy(others, ({ attempt }) => shapeOf(attempt.subject)).values()]
    .filter((writes) => Math.abs(writes.filter(({ attempt }) => wasFine(attempt)).length / own.length - 1) < 0.2)
    .flatMap((writes) => tieByOrder(own, writes, evidence));
  return byOrder.length === 0 ? matches : [...matches, ...byOrder].toSorted((a, b) => a.attempt.at - b.attempt.at);
}

/**
 * Matches each publish to an input that the program had in progress: an input that is not yet answered, or that is
 * acked but still has no result. If the worker is known to publish before it acks, unanswered inputs take precedence.
 * An acked input without a result then means that the worker skipped its result, and matching the next result to that
 * input would hide the loss.
 */
function tieByOrder(inputs: readonly Deliveries[], publishes: readonly Publish[], evidence: Evidence): ResultMatch[] {
  const coming = inputs
    .flatMap((input) =>
      input.filter(({ hasArrived }) => hasArrived).map((delivery) => ({ input, delivery, results: 0 })),
    )
    .toSorted((a, b) => b.delivery.at - a.delivery.at);
  const perInput = Math.max(1, Math.round(new Set(publishes.map(({ message }) => message)).size / inputs.length));
  const matches: ResultMatch[] = [];
  const latest = new Map<Message, ResultMatch>();
  const served = new Set<Deliveries>();
  const certain = { beforeAck: 0, afterAck: 0 };
  let comparisons = 0;
  let inProgress: typeof coming = [];
  let last: (typeof coming)[number] | undefined;
  for (const [i, publish] of publishes.entries()) {
    const { attempt, message } = publish;
    const { at } = attempt;
    const arrived = coming.splice(coming.findLastIndex(({ delivery }) => delivery.at >= at) + 1).reverse();
    last = arrived.at(-1) ?? last;
    inProgress = [...inProgress, ...arrived].filter(({ input, delivery }) => {
      const isOver = (killAfter(delivery.at, evidence) ?? Infinity) < at;
      if (isOver || input.some((later) => later.hasArrived && later.at > delivery.at && later.at < at)) return false;
      const sinceReply = at - (delivery.repliedAt ?? Infinity);
      return sinceReply < 0 || (delivery.reply === 'ack' && !served.has(input) && sinceReply < RESULT_AFTER_ACK_MS);
    });
    const unanswered = inProgress.filter(({ delivery }) => (delivery.repliedAt ?? Infinity) > at);
    const acksLast = certain.beforeAck >= MIN_ORDER_SAMPLES && certain.afterAck === 0;
    if (acksLast && unanswered.length > 0) inProgress = unanswered;
    if ((comparisons += inProgress.length) > MAX_COMPARISONS) return [];
    const previous = matches.at(-1);
    if (previous && isRewrite(previous, attempt, publishes[i + 1]?.attempt, inProgress)) {
      const rewrite = { ...previous, ...publish };
      latest.set(message, rewrite);
      matches.push(rewrite);
      continue;
    }
    const before = latest.get(message);
    const next =
      inProgress.find(({ input }) => input === before?.input) ??
      inProgress.toSorted(
        (a, b) =>
          Number(a.results >= perInput) - Number(b.results >= perInput) ||
          (a.delivery.repliedAt ?? evidence.now) - (b.delivery.repliedAt ?? evidence.now),
      )[0] ??
      last;
    const isCertain = inProgress.length <= 1;
    let match: ResultMatch;
    if (before && next?.input !== before.input && !wasFine(before.attempt)) match = { ...before, attempt };
    else if (next === undefined) continue;
    else {
      match = { ...publish, input: next.input, delivery: next.delivery, by: isCertain ? 'order' : 'guess' };
      if (isCertain) certain[unanswered.includes(next) ? 'beforeAck' : 'afterAck']++;
      // A failed KV write does not count as a result: its input is still waiting for the retry of the write, and that
      // retry is recorded as a separate message.
      if (before?.delivery !== next.delivery && !isFailedWrite(attempt)) next.results++;
    }
    served.add(match.input);
    latest.set(message, match);
    matches.push(match);
  }
  return matches;
}

function isFailedWrite(sent: Sent): boolean {
  return isKeyWrite(sent) && sent.reply !== null && !isSettled(sent);
}

/**
 * Whether a KV write is the retry of the failed write just before it. Comparing the values would not work, because a
 * program that updates a counter reads the counter again and may retry with another value. So the write counts as a
 * retry if the program first waited for the response to the failed write, and then finishes the same input before it
 * does anything else.
 */
function isRewrite(
  { attempt: failed, delivery }: ResultMatch,
  write: Sent,
  next: Sent | undefined,
  inProgress: readonly { delivery: Delivery }[],
): boolean {
  if (!isFailedWrite(failed) || failed.subject !== write.subject) return false;
  const repliedAt = delivery.repliedAt ?? Infinity;
  const hasWaited = failed.answer === 'refused' || write.at - failed.at >= TIMELY_MS;
  const isStillOpen = repliedAt > write.at && inProgress.some((held) => held.delivery === delivery);
  const isFirstDone = inProgress.every((held) => (held.delivery.repliedAt ?? Infinity) >= repliedAt);
  return hasWaited && isStillOpen && isFirstDone && (!isSettled(write) || next === undefined || next.at > repliedAt);
}
