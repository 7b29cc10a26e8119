import { domainsOf } from '../advice/domains.ts';
import {
  consumerName,
  subscriberName,
  type Design,
  type PlannedConsumer,
  type PlannedStream,
  type PlannedSubject,
} from '../document.ts';
import { handlersOf, type Handler } from '../flow/handlers.ts';
import { withFlows } from '../flow/with-flows.ts';
import { consumerReaders } from './consumer-readers.ts';
import { mostFrequent } from './most-frequent.ts';
import { liveRates, withObserved, type Observed } from './observed.ts';
import { SubjectRoutes } from './routes.ts';

/*
 * `systemOf` combines a design and the observed traffic into a `System`, which has all routes of the messages.
 * `by-domain.ts` and `by-service.ts` lay a system out as a `Drawing`, and `draw.ts` turns that into shapes for the
 * window and for the SVG, PNG and HTML exports. The impact of an outage, the Mermaid and C4 exports, and the review of two versions
 * use the `System` directly.
 */

/**
 * A part of a system by kind and name: `service billing`, `domain orders`, `subject a.b`, `stream A`, `consumer A/b`, and
 * `input a.b billing` for what a service does with one of its inputs.
 */
export type ElementId = `${'service' | 'domain' | 'subject' | 'stream' | 'consumer' | 'input'} ${string}`;

/**
 * The message flow of a design, from which the system map is drawn: which service sends which subject to which reader,
 * and through which streams.
 */
export interface System {
  name: string;
  subjects: readonly Subject[];
  services: readonly Service[];
  stores: readonly Store[];
  routes: readonly Route[];
  bucketUses: readonly BucketUse[];
  mappings: readonly SubjectMapping[];
  handlers: readonly Handler[];
}

/** The use of a bucket by a service, which puts into the bucket or watches it. */
export interface BucketUse {
  service: Service;
  store: Store;
  use: 'put' | 'watch';
}

/** A mapping of the design that turns one planned subject into another. */
export interface SubjectMapping {
  from: Subject;
  to: Subject;
}

export interface Subject {
  name: string;
  planned: PlannedSubject;
  domain: string;
  /** The group into which the user has put the subject's domain. */
  group: string | null;
  /** Messages per second, observed or planned; `null` if unknown. */
  rate: number | null;
  /** Observed in the cluster, but not in the design. */
  isUnplanned: boolean;
}

export interface Service {
  name: string;
  description: string;
  owner: string | null;
  group: string | null;
  isExternal: boolean;
  isUnplanned: boolean;
  /**
   * Whether the design declares the service as a reader. The system map draws such a service in the column of readers,
   * even if no line leads to it.
   */
  isReader: boolean;
  instances: number;
}

/** A stream, or the stream of a bucket. */
export interface Store {
  name: string;
  /** The name to display. For a bucket, this is the bucket's name: `users` for the stream `KV_users`. */
  label: string;
  kind: 'stream' | 'KV bucket' | 'object bucket';
  config: PlannedStream;
  consumers: readonly Consumer[];
}

export interface Consumer {
  name: string;
  config: PlannedConsumer;
  /** The service that reads the consumer, if it is known from the design. */
  service: Service | null;
}

/** One path of a subject's messages, as far as the design describes it. */
export interface Route {
  publisher: Service | null;
  subject: Subject;
  /** The stream that stores the subject, followed by the streams that copy it. Empty for core NATS. */
  stores: readonly Store[];
  /** The subject's name in the last of these streams, after mappings and transforms. */
  storedAs: string;
  consumer: Consumer | null;
  reader: Service | null;
  /** All elements on the route. */
  elements: readonly ElementId[];
}

/**
 * The maximum number of domains (groups of subjects with the same leading tokens): about as many as fit in the height
 * of a window.
 */
const MAX_DOMAINS = 16;

/**
 * Derives the message flow of a design: its services, subjects, streams, and the routes between them.
 *
 * @param observed the traffic of a cluster, which adds subjects and clients that the design does not have
 */
export function systemOf(written: Design, observed: Observed = {}): System {
  const design = withFlows(written);
  const planned = withObserved(design.subjects, observed);
  const rates = liveRates(planned, observed);
  const groups = new Map(
    Object.entries(design.map?.groups ?? {}).flatMap(([group, members]) =>
      members.map((member) => [member, group] as const),
    ),
  );
  const domains = domainsOf(planned, MAX_DOMAINS, { skipsPrefix: true });
  const subjects = planned.map((item, at): Subject => {
    const domain = domains[at] || item.subject;
    const rate = rates === null ? (item.rate ?? null) : (rates.get(item.subject) ?? 0);
    const group = groups.get(`domain ${domain}`) ?? null;
    return { name: item.subject, planned: item, domain, group, rate, isUnplanned: at >= design.subjects.length };
  });
  const services = servicesOf(design, planned, groups);
  const stores = storesOf(design, services);
  const subjectRoutes = new SubjectRoutes(design, stores);
  const routes = subjects.flatMap((subject) => routesOf(subject, subjectRoutes, services));
  return {
    name: design.name,
    subjects,
    services: [...services.values()],
    stores,
    routes,
    bucketUses: bucketUsesOf(design, services, stores),
    mappings: subjectRoutes.mappingsBetween(subjects),
    handlers: handlersOf(written),
  };
}

/**
 * Returns the part of a system around `elements`: the routes and bucket uses that include any of them, and all elements
 * on those routes and uses.
 */
export function partOf(system: System, elements: readonly ElementId[]): System {
  const wanted = new Set(elements);
  const routes = system.routes.filter((route) => route.elements.some((element) => wanted.has(element)));
  const endsOf = ({ service, store }: BucketUse): ElementId[] => [`service ${service.name}`, `stream ${store.name}`];
  const bucketUses = system.bucketUses.filter((use) => endsOf(use).some((element) => wanted.has(element)));
  const met = new Set([...elements, ...routes.flatMap((route) => route.elements), ...bucketUses.flatMap(endsOf)]);
  const stores = system.stores.flatMap((store) => {
    const isWhole = wanted.has(`stream ${store.name}`);
    const consumers = store.consumers.filter((consumer) => isWhole || met.has(consumerElement(store, consumer)));
    return met.has(`stream ${store.name}`) || consumers.length > 0 ? [{ ...store, consumers }] : [];
  });
  const subjects = system.subjects.filter((subject) => met.has(`subject ${subject.name}`));
  const services = system.services.filter((service) => met.has(`service ${service.name}`));
  const mappings = system.mappings.filter(({ from, to }) => subjects.includes(from) && subjects.includes(to));
  const handlers = system.handlers.filter(({ service }) => met.has(`service ${service}`));
  return { name: system.name, subjects, services, stores, routes, bucketUses, mappings, handlers };
}

export function consumerElement(store: Store, consumer: Consumer): ElementId {
  return `consumer ${store.name}/${consumer.name}`;
}

/** The element for one input of a service. An input has no spaces, but the name of a service can. */
export function inputElement({ service, input }: Pick<Handler, 'service' | 'input'>): ElementId {
  return `input ${input} ${service}`;
}

/** The service of an `inputElement`. */
export function serviceOfInput(element: ElementId): string {
  return kindAndName(kindAndName(element)[1])[1];
}

/** `service billing` -> `['service', 'billing']`. */
export function kindAndName(element: string): [kind: string, name: string] {
  const at = element.indexOf(' ');
  return [element.slice(0, at), element.slice(at + 1)];
}

function servicesOf(
  design: Design,
  subjects: readonly PlannedSubject[],
  groups: ReadonlyMap<string, string>,
): Map<string, Service> {
  const declared = new Map((design.services ?? []).map((service) => [service.name, service]));
  const clientsOf = (planned: PlannedSubject) => [
    ...(planned.publishers ?? []),
    ...(planned.subscribers ?? []).map(subscriberName),
  ];
  const known = new Set([...declared.keys(), ...design.subjects.flatMap(clientsOf)]);
  // Collect the owners of each service's subjects, to infer the service's owner. A command or request subject counts
  // for its subscribers, which handle it. Any other subject counts for its publishers.
  const owned = Map.groupBy(
    subjects.flatMap(({ kind, owner, publishers = [], subscribers = [] }) => {
      const names = kind === 'command' || kind === 'request' ? subscribers.map(subscriberName) : publishers;
      return owner === undefined ? [] : names.map((name) => ({ name, owner }));
    }),
    (item) => item.name,
  );
  const all = [...new Set([...subjects.flatMap(clientsOf), ...declared.keys()])].map((name): Service => {
    const { description = '', owner, external = false, reads, instances = 1 } = declared.get(name) ?? {};
    const usual = external ? null : mostFrequent((owned.get(name) ?? []).map((item) => item.owner));
    const group = groups.get(`service ${name}`) ?? null;
    return {
      name,
      description,
      owner: owner ?? usual,
      group,
      isExternal: external,
      isUnplanned: !known.has(name),
      isReader: reads !== undefined,
      instances,
    };
  });
  return new Map(all.map((service) => [service.name, service]));
}

function storesOf(design: Design, services: ReadonlyMap<string, Service>): Store[] {
  const readerOf = consumerReaders(design.services ?? [], services.keys());
  const consumers = Map.groupBy(design.consumers, (consumer) => consumer.stream);
  return design.streams.map((config) => {
    const { name } = config;
    const kind = name.startsWith('KV_') ? 'KV bucket' : name.startsWith('OBJ_') ? 'object bucket' : 'stream';
    return {
      name,
      kind,
      config,
      label: kind === 'stream' ? name : name.slice(name.indexOf('_') + 1),
      consumers: (consumers.get(name) ?? []).map((consumer) => {
        const reader = readerOf(consumer);
        const service = reader === null ? null : (services.get(reader) ?? null);
        return { name: consumerName(consumer), config: consumer, service };
      }),
    };
  });
}

function bucketUsesOf(design: Design, services: ReadonlyMap<string, Service>, stores: readonly Store[]): BucketUse[] {
  const buckets = new Map(stores.filter((store) => store.kind !== 'stream').map((store) => [store.name, store]));
  return (design.services ?? []).flatMap(({ name, puts = [], watches = [] }) => {
    const service = services.get(name);
    const uses = (use: BucketUse['use'], names: readonly string[]): BucketUse[] =>
      names.flatMap((bucket) => {
        const store = buckets.get(bucket);
        return service && store ? [{ service, store, use }] : [];
      });
    return [...uses('put', puts), ...uses('watch', watches)];
  });
}

type End = Pick<Route, 'stores' | 'storedAs' | 'consumer' | 'reader'>;

function routesOf(
  subject: Subject,
  subjectRoutes: SubjectRoutes<Store>,
  services: ReadonlyMap<string, Service>,
): Route[] {
  const { publishers = [], subscribers = [] } = subject.planned;
  const ends = subjectRoutes.chainsOf(subject.name).flatMap(({ stores, storedAs }): End[] => {
    const read = (stores.at(-1)?.consumers ?? []).filter((consumer) => subjectRoutes.takes(consumer.config, storedAs));
    if (read.length === 0) return [{ stores, storedAs, consumer: null, reader: null }];
    return read.map((consumer) => ({ stores, storedAs, consumer, reader: consumer.service }));
  });
  const core = { stores: [], storedAs: subject.name };
  const { stores, storedAs } = ends.find((end) => end.stores[0]?.kind !== 'stream') ?? core;
  for (const name of new Set(subscribers.map(subscriberName))) {
    const reader = services.get(name) ?? null;
    // Also add a route for a subscriber without a planned consumer. If a bucket stores the subject, the route leads
    // through the bucket, because buckets are read without a planned consumer.
    if (!ends.some((end) => end.reader === reader)) ends.push({ stores, storedAs, consumer: null, reader });
  }
  if (ends.length === 0) ends.push({ ...core, consumer: null, reader: null });
  const senders = publishers.length === 0 ? [null] : [...new Set(publishers)].map((name) => services.get(name) ?? null);
  return senders.flatMap((publisher) =>
    ends.map((end): Route => {
      const elements: ElementId[] = [`subject ${subject.name}`, `domain ${subject.domain}`];
      const last = end.stores.at(-1);
      for (const service of [publisher, end.reader]) if (service) elements.push(`service ${service.name}`);
      for (const { name } of end.stores) elements.push(`stream ${name}`);
      if (last && end.consumer) elements.push(consumerElement(last, end.consumer));
      return { publisher, subject, ...end, elements: elements };
    }),
  );
}
