import { killAfter, type Evidence } from './evidence.ts';
import type { Deliveries } from './judge-deliveries.ts';
import {
  isKeyWrite,
  isPartlyRead,
  isSettled,
  shapeOf,
  TIMELY_MS,
  wasFine,
  type Sent,
  type Delivery,
} from './ledger.ts';
import type { Message } from './messages.ts';

/**
 * Limits the number of comparisons made when results are matched to inputs by their order. A busy program with many
 * inputs in progress can exceed the limit. None of its results is then matched by order.
 */
const MAX_COMPARISONS = 500_000;
/**
 * Short words, such as small numbers, are used to match a result to its input only while at most this many inputs are
 * in progress. With more inputs, such words are likely to be equal by chance.
 */
const MAX_INPUTS_FOR_SHORT_WORDS = 32;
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
   * - `content`: the publish has a word that only this input has, such as an order id.
   * - `order`: the program had only this input in progress.
   * - `guess`: the program had several inputs in progress, and this one was next. A guess keeps the counts right, but
   *   is not enough to prove a mistake.
   */
  by: 'content' | 'order' | 'guess';
}

type Publish = Pick<ResultMatch, 'attempt' | 'message'>;

/** Matches the publishes of one program to the inputs that caused them, for each stream that it publishes to. */
export function matchResults(
  inputs: readonly Deliveries[],
  messages: readonly Message[],
  evidence: Evidence,
): ResultMatch[] {
  const consumers = [...Map.groupBy(inputs, ([{ stream, consumer }]) => `${stream} ${consumer}`).values()];
  const finders = new Map(consumers.map((own) => [own, inputFinder(own)]));
  return [...Map.groupBy(messages, ({ stream }) => stream)].flatMap(([stream, all]) => {
    const publishes = all
      .flatMap((message) => message.attempts.map((attempt) => ({ attempt, message })))
      .toSorted((a, b) => a.attempt.at - b.attempt.at);
    // A publish on the subjects that a consumer of this program reads is a future input of that consumer, not a result.
    const sources = consumers.map((own) => {
      const shapes = new Set(own.flatMap(([taken]) => (taken.stream === stream ? shapeOf(taken.subject) : [])));
      return { own, results: publishes.filter(({ attempt }) => !shapes.has(shapeOf(attempt.subject))) };
    });
    const byContent = sources
      .map(({ own, results }) => ({
        results,
        matches: tiesOf(results.map((result) => finders.get(own)?.(result) ?? [])),
      }))
      .filter(({ matches, results }) => matches.length > 0 && matches.length >= results.length / 10)
      .map(({ matches }) => matches);
    if (byContent.length > 0) return withOtherKeys(closestOf(byContent), publishes, inputs, evidence);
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
 * Returns a function that finds the inputs of a publish by content. An input matches if the publish contains a long
 * word, such as an id, that only this input has. The likeliest input comes first.
 */
function inputFinder(inputs: readonly Deliveries[]): (publish: Publish) => ResultMatch[] {
  const owners = new Map<number, Deliveries[] | 'common'>();
  for (const input of inputs) {
    for (const mark of input[0].marks ?? []) {
      const known = owners.get(mark) ?? [];
      if (mark < 0 || known === 'common') continue;
      // Several inputs may share a word if their content is the same, because a publisher can have stored one message
      // twice.
      const isOwn = known.length < 10 && known.every(([{ gist }]) => gist === input[0].gist);
      owners.set(mark, isOwn ? [...known, input] : 'common');
    }
  }
  return (publish) => {
    const { at, marks } = publish.attempt;
    const owned = (marks ?? []).flatMap((mark) => {
      const own = owners.get(mark) ?? [];
      return own === 'common' ? [] : own;
    });
    const named = [...Map.groupBy(owned, (input) => input)]
      .flatMap(([input, { length: score }]) => {
        const delivery = input.findLast((taken) => taken.hasArrived && taken.at < at);
        return delivery === undefined ? [] : [{ input, delivery, score }];
      })
      .toSorted((a, b) => b.score - a.score || b.delivery.at - a.delivery.at);
    return [...Map.groupBy(named, ({ input }) => input[0].gist).values()]
      .flatMap((equal) => equal.slice(0, 1))
      .map(({ input, delivery }) => ({ ...publish, input, delivery, by: 'content' }));
  };
}

/**
 * Decides which inputs a publish belongs to if it contains the ids of several inputs. Usually the publish is the result
 * of all of them, such as the sum of a batch. But a program may also mention inputs that already have their result, for
 * example in a list of the ids that it has seen. In that case each publish is matched only to its likeliest input. If
 * such a list is too long for Jetlab to read in full, no publish is matched at all, because the part that was read may
 * lack the newest id.
 *
 * @param named for each publish, oldest first, the inputs whose ids it contains
 */
function tiesOf(named: readonly ResultMatch[][]): ResultMatch[] {
  const served = new Map<Delivery, ResultMatch[]>();
  for (const matches of named) {
    for (const match of matches) {
      const earlier = served.get(match.delivery) ?? [];
      const isServed = ({ attempt, message }: ResultMatch) =>
        message !== match.message && wasFine(attempt) && shapeOf(attempt.subject) === shapeOf(match.attempt.subject);
      if (matches.length > 1 && earlier.some(isServed)) {
        const likeliest = named.flatMap((all) => all.slice(0, 1));
        return likeliest.some(({ attempt }) => isPartlyRead(attempt)) ? [] : likeliest;
      }
      if (earlier.push(match) === 1) served.set(match.delivery, earlier);
    }
  }
  return named.flat();
}

/**
 * Keeps, for each publish, only the matches from one consumer. Inputs of several consumers can match, because the same
 * id passes through all stages of a pipeline. Prefers the stream whose deliveries are closest in time to the publishes.
 * Within that stream, prefers the consumer whose acks are closest. Both are measured by the median.
 */
function closestOf(byConsumer: ResultMatch[][]): ResultMatch[] {
  const median = (matches: ResultMatch[], timeOf: (delivery: Delivery) => number) =>
    matches.map(({ delivery, attempt }) => Math.abs(attempt.at - timeOf(delivery))).toSorted((a, b) => a - b)[
      matches.length >> 1
    ] ?? 0;
  const byStream = Map.groupBy(byConsumer.flat(), ({ delivery }) => delivery.stream);
  const farthestFirst = byConsumer
    .map((matches) => ({
      matches,
      fromDelivery: median(byStream.get(matches[0]?.delivery.stream ?? '') ?? [], ({ at }) => at),
      fromAck: median(matches, ({ at, repliedAt }) => repliedAt ?? at),
    }))
    .toSorted((a, b) => b.fromDelivery - a.fromDelivery || b.fromAck - a.fromAck)
    .flatMap(({ matches }) => [...Map.groupBy(matches, ({ attempt }) => attempt)]);
  return [...new Map(farthestFirst).values()].flat().toSorted((a, b) => a.attempt.at - b.attempt.at);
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
    const named = (inProgress.length > MAX_INPUTS_FOR_SHORT_WORDS ? [] : inProgress).filter(({ delivery }) =>
      sharesOwnMark(attempt, delivery, inProgress),
    );
    const candidates = named.length === 1 ? named : inProgress;
    const next =
      candidates.find(({ input }) => input === before?.input) ??
      candidates.toSorted(
        (a, b) =>
          Number(a.results >= perInput) - Number(b.results >= perInput) ||
          (a.delivery.repliedAt ?? evidence.now) - (b.delivery.repliedAt ?? evidence.now),
      )[0] ??
      last;
    const isCertain = candidates.length <= 1;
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

/** Whether the publish and this delivery share a word, such as an id, that no other input in progress has. */
function sharesOwnMark({ marks }: Sent, delivery: Delivery, inProgress: readonly { delivery: Delivery }[]): boolean {
  const isOwn = (mark: number) =>
    inProgress.every((other) => other.delivery === delivery || !other.delivery.marks?.includes(mark));
  return marks?.some((mark) => delivery.marks?.includes(mark) === true && isOwn(mark)) ?? false;
}
