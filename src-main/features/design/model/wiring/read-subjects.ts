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
import { namesOf, offer, only, refuse, withSubjects, type Draft, type Refused } from './make-offer.ts';
import { consumerNameFor, newConsumer } from './new-items.ts';
import type { Canvas, Offer, Outcome } from './offer.ts';
import { wildcardsOver, withFilters } from './patterns.ts';
import { storings, streamFor, withCritical } from './store-subjects.ts';

/**
 * Returns the outcome of drawing a line from a subject or domain to a consumer: the subjects join the consumer's
 * filter.
 */
export function filterConsumer(canvas: Canvas, from: SubjectsBox, { store, consumer, name }: ConsumerBox): Outcome {
  const boxes = boxesOf(canvas);
  const stored = boxes.storedIn(store);
  let { design } = canvas;
  let subjects: readonly Subject[] = from.subjects.filter((subject) => stored.has(subject));
  const isStored = subjects.length > 0;
  if (!isStored) {
    if (store.kind !== 'stream') return refuse(`${store.label} takes keys, not subjects.`);
    const ways = storings(canvas, from.subjects, store.config);
    if ('refusal' in ways) return refuse(ways.refusal.reason, ways.refusal.instead);
    // Make the stream capture the exact subjects and not a wildcard, because a consumer without a filter would also get
    // everything else that the wildcard matches.
    const way = ways.at(-1) ?? ways[0];
    subjects = way.subjects.filter((subject) => from.subjects.includes(subject));
    design = withStream(withCritical(design, subjects), way.stream);
  }
  const filters = consumerFilters(consumer.config);
  const isRead = (subject: Subject): boolean => boxes.routesOf(subject).some((route) => route.consumer === consumer);
  if (filters.length > 0 && subjects.every(isRead)) return refuse(`${name} reads it already.`);
  const keepsAll = filters.length === 0 && !isStored;
  const next = keepsAll
    ? consumer.config
    : withFilters(consumer.config, joined(filters, filtersFor(canvas, store, subjects, from.is === 'domain')));
  const refused = checkFilters(design, next);
  if (refused) return refused;
  const what = namesOf(subjects.map((subject) => subject.name));
  const draft = (): Draft => reading(withConsumer(design, next), subjects, [next], consumer.service?.name ?? null);
  if (!isStored)
    return only(
      canvas,
      `Store it, and let ${name} read it`,
      `store ${what} in ${store.label}, and let ${name} read it`,
      draft,
    );
  if (filters.length > 0)
    return only(canvas, `Add to the filter of ${name}`, `let ${name} read ${what} from ${store.label}`, draft);
  return only(
    canvas,
    `Limit ${name} to this`,
    `let ${name} read only ${what}, instead of all subjects of ${store.label}`,
    draft,
  );
}

/**
 * Returns the outcome of drawing a line from a subject or domain to a service. It can offer a consumer, which comes
 * first for a stored subject, a core subscription, a queue group, request and reply, and a subject for each instance.
 *
 * @param isNew whether the gesture creates the service
 */
export function subscribe(canvas: Canvas, from: SubjectsBox, service: string, isNew: boolean): Outcome {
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
export function readDurably(canvas: Canvas, subjects: readonly Subject[], service: string, isNew: boolean): Outcome {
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

/**
 * Creates the consumer for a line from a stream to a service. It reads all subjects of the stream, or in a work queue
 * the subjects that no other consumer reads.
 *
 * @param service `null` for a consumer that no service reads yet
 */
export function consumerOf(
  canvas: Canvas,
  store: Store,
  service: string | null,
): { consumer: PlannedConsumer } | Refused {
  const boxes = boxesOf(canvas);
  const consumer = newConsumer(canvas.design, store.name, service === null ? 'consumer' : consumerNameFor(service));
  const isShared = store.config['retention'] === 'workqueue' && store.consumers.length > 0;
  const unread = isShared
    ? [...boxes.storedIn(store).keys()].filter(
        (subject) => !boxes.routesOf(subject).some((route) => route.consumer && route.stores.at(-1) === store),
      )
    : [];
  const next = withFilters(consumer, joined([], filtersFor(canvas, store, unread, false)));
  const refused = checkFilters(canvas.design, next);
  if (!refused) return { consumer: next };
  if (!isShared) return refused;
  const reason = `${store.label} is a work queue, and its messages go to ${namesOf(
    store.consumers.map(({ name }) => name),
    'consumer',
  )} already.`;
  return {
    refusal: {
      ...refused.refusal,
      reason,
      instead: 'Remove a subject from a consumer first, or use limits retention.',
    },
  };
}

/**
 * Adds a consumer to `store`, filtered to the subjects of `from` that this stream stores. No service reads the consumer
 * yet.
 */
export function readNewConsumer(canvas: Canvas, from: SubjectsBox, store: Store): Outcome {
  const subjects = from.subjects.filter((subject) => boxesOf(canvas).storedIn(store).has(subject));
  const filters = joined([], filtersFor(canvas, store, subjects, from.is === 'domain'));
  const consumer = withFilters(newConsumer(canvas.design, store.name, 'consumer'), filters);
  const effect = `add a consumer of ${namesOf(subjects.map(({ name }) => name))} to ${store.label}`;
  return (
    checkFilters(canvas.design, consumer) ??
    only(canvas, `Add a consumer to ${store.label}`, effect, () => ({
      design: withConsumer(canvas.design, consumer),
      element: `consumer ${consumerPath(consumer)}`,
    }))
  );
}

/** Returns the outcome of drawing a line from a consumer to a service, which becomes the consumer's reader. */
export function readConsumer(
  canvas: Canvas,
  { store, consumer, name }: ConsumerBox,
  service: string,
  isNew: boolean,
): Outcome {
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
function filtersFor(canvas: Canvas, store: Store | null, subjects: readonly Subject[], mayBeWide: boolean): string[] {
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
function reading(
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
