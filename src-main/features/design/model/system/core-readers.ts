import { consumerFilters, subscriberName, type Design, type PlannedSubject } from '../document.ts';
import { consumerReaders, serviceNames } from './consumer-readers.ts';
import { SubjectRoutes } from './routes.ts';

/**
 * Returns a function that names the services that get a subject over core NATS. A subject's `subscribers` field is not
 * enough, because it also lists the services that read the subject through a consumer or from a bucket.
 */
export function coreReaders(design: Design): (subject: PlannedSubject) => string[] {
  const readerOf = consumerReaders(design.services ?? [], serviceNames(design));
  const consumers = Map.groupBy(design.consumers, (consumer) => consumer.stream);
  const stores = design.streams.map((config) => ({
    name: config.name,
    config,
    consumers: Map.groupBy(consumers.get(config.name) ?? [], readerOf),
  }));
  const routes = new SubjectRoutes(design, stores);
  return ({ subject, subscribers = [] }) => {
    const chains = routes.chainsOf(subject);
    // A bucket's subject has no core subscribers. Its readers have no planned consumer, so the check below would
    // mistake them for core subscribers.
    if (chains.some((chain) => isBucket(chain.stores[0]?.name ?? ''))) return [];
    const hasConsumer = (service: string): boolean =>
      chains.some((chain) =>
        chain.stores
          .at(-1)
          ?.consumers.get(service)
          ?.some((consumer) => routes.passes(chain.storedAs, consumerFilters(consumer))),
      );
    return [...new Set(subscribers.map(subscriberName))].filter((service) => !hasConsumer(service));
  };
}

/** Whether a stream of this name holds a KV bucket or an object store. */
export function isBucket(stream: string): boolean {
  return /^(?:KV|OBJ)_/.test(stream);
}
