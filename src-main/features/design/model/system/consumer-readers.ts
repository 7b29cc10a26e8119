import { consumerName, subscriberName, type Design, type PlannedConsumer, type PlannedService } from '../document.ts';

/** Returns the path by which a service's `reads` refers to a consumer: `ORDERS/billing`. */
export function consumerPath(consumer: PlannedConsumer): string {
  return `${consumer.stream}/${consumerName(consumer)}`;
}

/**
 * Returns a function that finds the service that reads a consumer, or `null`.
 *
 * If a service has the field `reads`, it reads exactly the consumers listed there. Other services are matched by name:
 * the consumers `billing`, `billing-orders` and `orders_billing` belong to the service `billing`. So do the consumers
 * named in that service's field `consumers`.
 *
 * @param names all services, including those that appear only as a publisher or subscriber of a subject
 */
export function consumerReaders(
  declared: readonly PlannedService[],
  names: Iterable<string>,
): (consumer: PlannedConsumer) => string | null {
  // Reverse the services, so that the first one wins if two list the same consumer. That is an error in the design
  // file.
  const byPath = new Map(
    declared.toReversed().flatMap(({ name, reads = [] }) => reads.map((path) => [path, name] as const)),
  );
  const explicit = new Set(declared.filter(({ reads }) => reads !== undefined).map(({ name }) => name));
  const byName = new Map([
    ...[...names].map((name) => [plain(name), name] as const),
    ...declared.flatMap(({ name, consumers = [] }) => consumers.map((consumer) => [plain(consumer), name] as const)),
  ]);
  return (consumer) => {
    const stored = byPath.get(consumerPath(consumer));
    if (stored !== undefined) return stored;
    const words = plain(consumerName(consumer)).split('-');
    for (let count = words.length; count > 0; count -= 1) {
      const found = byName.get(words.slice(0, count).join('-')) ?? byName.get(words.slice(-count).join('-'));
      if (found !== undefined) return explicit.has(found) ? null : found;
    }
    return null;
  };
}

/** The names of all services: those that the subjects name, then the other declared ones. */
export function serviceNames({ subjects, services = [] }: Design): Set<string> {
  const names = new Set<string>();
  for (const { publishers = [], subscribers = [] } of subjects) {
    for (const name of publishers) names.add(name);
    for (const subscriber of subscribers) names.add(subscriberName(subscriber));
  }
  for (const { name } of services) names.add(name);
  return names;
}

/** The service that reads each consumer of the design, by the consumer's path. */
export function readersOf(design: Design): Map<string, string | null> {
  const readerOf = consumerReaders(design.services ?? [], serviceNames(design));
  return new Map(design.consumers.map((consumer) => [consumerPath(consumer), readerOf(consumer)]));
}

function plain(name: string): string {
  return name.toLowerCase().replaceAll(/[^\p{L}\p{N}]+/gu, '-');
}
