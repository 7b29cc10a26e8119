import {
  consumerFilters,
  consumerName,
  subscriberName,
  type Design,
  type PlannedConsumer,
  type Subscriber,
} from '../document.ts';
import { withService } from '../edit/service-uses.ts';
import { joined } from '../lint/fixes.ts';
import { consumerPath } from '../system/consumer-readers.ts';
import type { Store, Subject } from '../system/system.ts';
import { placeholderNames, toPattern } from '../tokens.ts';
import { checkFilters, withConsumer, withStream } from './assets.ts';
import { boxesOf, type ConsumerBox, type SubjectsBox } from './boxes.ts';
import { namesOf, offer, only, refuse, withSubjects, type Draft } from './make-offer.ts';
import { consumerNameFor, newConsumer } from './new-items.ts';
import type { Canvas, Offer, OffersOrRefusal } from './offer.ts';
import { wildcardsOver, withFilters } from './patterns.ts';
import { storings, streamFor } from './store-subjects.ts';

/**
 * Returns the outcome of drawing a line from a subject or domain to a service. It can offer a consumer, which comes
 * first for a stored subject, a core subscription, a queue group, request and reply, and a subject for each instance.
 *
 * @param isNew whether the gesture creates the service
 */
export function subscribe(canvas: Canvas, from: SubjectsBox, service: string, isNew: boolean): OffersOrRefusal {
  const boxes = boxesOf(canvas);
  const routeOf = (subject: Subject) => boxes.routesOf(subject).find(({ reader }) => reader?.name === service);
  const subjects = from.subjects.filter((subject) => !routeOf(subject));
  if (subjects.length === 0) {
    const consumer = from.subjects.map(routeOf).find((route) => route?.consumer)?.consumer;
    return refuse(
      consumer
        ? `${service} reads it already, through the consumer ${consumer.name}.`
        : `${service} subscribes to it already.`,
    );
  }
  const names = subjects.map(({ name }) => name);
  const what = namesOf(names);
  const element = isNew ? (`service ${service}` as const) : null;
  const core =
    (subscriber: Subscriber, fields: { kind?: 'request' } = {}) =>
    (): Draft => ({
      design: withSubjects(canvas.design, names, ({ subscribers = [] }) => ({
        ...fields,
        subscribers: [...subscribers, subscriber],
      })),
      element,
    });
  const queue = consumerNameFor(service);
  const stored = subjects.filter((subject) => boxes.storeOf(subject)?.kind === 'stream');
  const isRequest = subjects.every(({ planned }) => planned.kind === 'request');
  const plain = offer(
    canvas,
    'Subscribe without a stream: may lose messages',
    `let ${service} subscribe to ${what} over core NATS`,
    core(service),
  );
  const group = offer(
    canvas,
    'Share in a queue group',
    `let the instances of ${service} share ${what} in the queue group ${queue}`,
    core({ name: service, queue }),
  );
  const reply = offer(
    canvas,
    'Reply to requests',
    `let ${service} reply to requests on ${what}`,
    core({ name: service, queue }, { kind: 'request' }),
  );
  const [asPlain, asGroup, asReply] = [
    { ...plain, way: 'core' },
    { ...group, way: 'queue' },
    { ...reply, way: 'reply' },
  ] as const;
  if (isRequest) return { offers: [asReply] };

  const ofInstance = (subjects.length === 1 ? placeholderNames(names[0] ?? '') : []).map((name): Offer => ({
    ...offer(
      canvas,
      `A {${name}} for each instance`,
      `let each instance of ${service} subscribe to ${what} with a {${name}} of its own`,
      () => {
        const { design } = core(service)();
        return { design: withOwn(design, service, `{${name}}`), element };
      },
    ),
    way: 'own-subject',
  }));
  const overCore = [asPlain, asGroup, ...ofInstance] as const;
  if (stored.length === 0)
    return {
      offers: subjects.some(({ planned }) => planned.durability === 'loss-critical')
        ? overCore
        : [asPlain, asGroup, asReply, ...ofInstance],
    };
  const durable = readDurably(canvas, stored, service, isNew);
  return { offers: 'offers' in durable ? [{ ...durable.offers[0], way: 'consumer' }, ...overCore] : overCore };
}

/** Gives each instance of a service a consumer of its own, or its own value of a placeholder. */
export function withOwn(design: Design, service: string, entry: string): Design {
  return withService(design, service, (own) => ({
    ...own,
    per_instance: [...new Set([...(own.per_instance ?? []), entry])],
  }));
}

/**
 * Lets a service read subjects through consumers. It extends a consumer that the service has on the stream, or else
 * adds one. A subject that no stream stores yet is also added to a stream.
 */
export function readDurably(
  canvas: Canvas,
  subjects: readonly Subject[],
  service: string,
  isNew: boolean,
): OffersOrRefusal {
  const boxes = boxesOf(canvas);
  const ownIn = (store: Store) => store.consumers.find((consumer) => consumer.service?.name === service)?.config;
  const storeOf = (subject: Subject): Store | null =>
    boxes
      .routesOf(subject)
      .flatMap(({ stores }) => stores)
      .find(ownIn) ?? boxes.storeOf(subject);
  let { design } = canvas;
  const consumers: PlannedConsumer[] = [];
  const places: string[] = [];
  for (const [stored, own] of Map.groupBy(subjects, storeOf)) {
    let store = stored;
    let name = store?.name ?? '';
    if (!stored) {
      // Prefer the stream that stores the rest of the domain.
      store =
        canvas.system.subjects
          .filter(({ domain }) => domain === own[0]?.domain)
          .map((subject) => boxes.storeOf(subject))
          .find((other) => other?.kind === 'stream') ?? null;
      const ways = storings(canvas, own, store?.config ?? streamFor(canvas, own));
      if ('refusal' in ways) return ways;
      const { stream } = (store && ways.at(-1)) ?? ways[0];
      design = withStream(design, stream);
      name = stream.name;
    }
    const before = store ? ownIn(store) : undefined;
    const filters = joined(before ? consumerFilters(before) : [], filtersFor(canvas, store, own, own.length > 1));
    const consumer =
      before && consumerFilters(before).length === 0
        ? before
        : withFilters(before ?? newConsumer(design, name, consumerNameFor(service)), filters);
    const refused = checkFilters(design, consumer);
    if (refused) return refused;
    design = withConsumer(design, consumer);
    consumers.push(consumer);
    places.push(store ? name : `a new stream ${name}`);
  }
  const what = namesOf(subjects.map(({ name }) => name));
  const through = namesOf([...new Set(consumers.map(consumerName))], 'consumer');
  return only(
    canvas,
    'Read it through a consumer',
    `let ${service} read ${what} from ${namesOf(places, 'stream')}, through ${consumers.length > 2 ? '' : 'the consumer '}${through}`,
    () => ({
      ...reading(design, subjects, consumers, service),
      element: isNew ? `service ${service}` : null,
    }),
  );
}

/** Returns the outcome of drawing a line from a consumer to a service, which becomes the consumer's reader. */
export function readConsumer(
  canvas: Canvas,
  { store, consumer, name }: ConsumerBox,
  service: string,
  isNew: boolean,
): OffersOrRefusal {
  if (consumer.service?.name === service) return refuse(`${service} reads it already.`);
  if (consumer.service)
    return refuse(
      `${consumer.service.name} reads it already, and each message goes to only one reader.`,
      `Draw ${store.label} to ${isNew ? 'a service' : service} for a consumer of its own.`,
    );
  return only(canvas, `Read ${name}`, `let ${service} read the consumer ${name} of ${store.label}`, () => ({
    design: canvas.design,
    readers: new Map([[consumerPath(consumer.config), service]]),
    element: isNew ? `service ${service}` : null,
  }));
}

/**
 * Returns consumer filters for these subjects, using the names under which the stream stores them. If `mayBeWide` is
 * true and one wildcard covers the subjects without matching any other planned subject, returns only that wildcard.
 */
export function filtersFor(
  canvas: Canvas,
  store: Store | null,
  subjects: readonly Subject[],
  mayBeWide: boolean,
): string[] {
  const boxes = boxesOf(canvas);
  const nameOf = (subject: Subject): string => (store && boxes.storedIn(store).get(subject)) ?? subject.name;
  const wide =
    mayBeWide && subjects.every((subject) => nameOf(subject) === subject.name)
      ? wildcardsOver(subjects)
          .map(toPattern)
          .find((pattern) => [...boxes.subjects.colliding(pattern)].every((subject) => subjects.includes(subject)))
      : undefined;
  return wide === undefined ? subjects.map((subject) => toPattern(nameOf(subject))) : [wide];
}

/**
 * Makes the service the reader of the consumers. Also adds it to the `subscribers` of the subjects, so that the table
 * of subjects shows it.
 */
export function reading(
  design: Design,
  subjects: readonly Subject[],
  consumers: readonly PlannedConsumer[],
  service: string | null,
): Draft {
  if (service === null) return { design };
  return {
    design: withSubjects(
      design,
      subjects.map(({ name }) => name),
      ({ subscribers = [] }) => ({
        subscribers: subscribers.map(subscriberName).includes(service) ? subscribers : [...subscribers, service],
      }),
    ),
    readers: new Map(consumers.map((consumer) => [consumerPath(consumer), service])),
  };
}
