import { consumerFilters, type PlannedConsumer } from '#features/design/model/document.ts';
import { joined } from '#features/design/model/lint/fixes.ts';
import { consumerPath } from '#features/design/model/system/consumer-readers.ts';
import type { Store, Subject } from '#features/design/model/system/system.ts';
import { checkFilters, withConsumer, withStream } from '#features/design/model/wiring/assets.ts';
import { boxesOf, type ConsumerBox, type SubjectsBox } from '#features/design/model/wiring/boxes.ts';
import { namesOf, only, refuse, type Draft, type Refused } from '#features/design/model/wiring/make-offer.ts';
import { consumerNameFor, newConsumer } from '#features/design/model/wiring/new-items.ts';
import type { Canvas, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { withFilters } from '#features/design/model/wiring/patterns.ts';
import { filtersFor, reading } from '#features/design/model/wiring/read-subjects.ts';
import { storings, withCritical } from '#features/design/model/wiring/store-subjects.ts';

/**
 * Returns the outcome of drawing a line from a subject or domain to a consumer: the subjects join the consumer's
 * filter.
 */
export function filterConsumer(
  canvas: Canvas,
  from: SubjectsBox,
  { store, consumer, name }: ConsumerBox,
): OffersOrRefusal {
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
export function readNewConsumer(canvas: Canvas, from: SubjectsBox, store: Store): OffersOrRefusal {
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
