import { shapeOf, type Delivery } from '../../program/model/ledger.ts';
import { killAfter, type Evidence } from './evidence.ts';

/**
 * Returns the deliveries, rewritten as if each worker had kept the same consumer across crashes. After a crash, a
 * worker with an ephemeral consumer creates a new one, which begins where its `deliver_policy` says. The old consumer's
 * deliveries get the new consumer's name, and a message that both consumers delivered counts as a redelivery.
 */
export function joinRecreatedConsumers(evidence: Evidence): Delivery[] {
  const { taken } = evidence.ledger;
  if (killAfter(0, evidence) === null) return taken;
  const successors = successorsOf(evidence);
  const latest = new Map<string, Delivery>();
  return taken.map((observed) => {
    let delivery = observed;
    for (let next; (next = successors.get(consumerOf(delivery)));) delivery = { ...delivery, consumer: next };
    const key = `${consumerOf(delivery)} ${delivery.sequence}`;
    const earlier = latest.get(key);
    if (earlier && delivery.attempt === 1 && isKilledBetween(earlier, delivery, evidence))
      delivery = { ...delivery, attempt: earlier.attempt + 1, isFromNewConsumer: true };
    latest.set(key, delivery);
    return delivery;
  });
}

/** The deliveries of one consumer to one program. */
interface Span {
  first: Delivery;
  last: Delivery;
  subjects: Set<string>;
  isAnswered: boolean;
}

/**
 * Maps each consumer of a worker to the consumer that replaced it after the worker was killed. Only consumers that got
 * an ack, nak or term are considered. A replacement has the same program, stream and subject pattern, and begins before
 * the next kill. A consumer with several possible replacements is left out.
 */
function successorsOf(evidence: Evidence): Map<string, string> {
  const spans = [...Map.groupBy(evidence.ledger.taken, consumerOf).values()].flatMap((own): Span[] => {
    const [first, last] = [own[0], own.at(-1)];
    const subjects = new Set(own.map(({ subject }) => shapeOf(subject)));
    return first && last ? [{ first, last, subjects, isAnswered: own.some(({ reply }) => reply !== null) }] : [];
  });
  const follows = (before: Span, { first, subjects }: Span) => {
    const killedAt = killAfter(before.last.at, evidence) ?? Infinity;
    return (
      first.program === before.first.program &&
      first.stream === before.first.stream &&
      first.at > killedAt &&
      first.at < (killAfter(killedAt, evidence) ?? Infinity) &&
      [...subjects].some((subject) => before.subjects.has(subject))
    );
  };
  return new Map(
    spans.flatMap((span) => {
      const [next, ...others] = span.isAnswered ? spans.filter((other) => follows(span, other)) : [];
      return next && others.length === 0 ? [[consumerOf(span.first), next.first.consumer] as const] : [];
    }),
  );
}

function consumerOf({ program, stream, consumer }: Delivery): string {
  return `${program} ${stream} ${consumer}`;
}

function isKilledBetween(earlier: Delivery, later: Delivery, evidence: Evidence): boolean {
  return (killAfter(earlier.at, evidence) ?? Infinity) < later.at;
}
