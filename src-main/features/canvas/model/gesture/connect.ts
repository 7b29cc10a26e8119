import { consumerFilters, consumerName, type Design, type PlannedStream } from '#features/design/model/document.ts';
import { withService, withUses } from '#features/design/model/edit/service-uses.ts';
import { consumerPath } from '#features/design/model/system/consumer-readers.ts';
import type { ElementId, Store } from '#features/design/model/system/system.ts';
import { withConsumer, withStream } from '#features/design/model/wiring/assets.ts';
import { boxesOf, isSubjects, type Box, type SubjectsBox } from '#features/design/model/wiring/boxes.ts';
import { namesOf, offer, only, refuse, withSubjects, type Draft } from '#features/design/model/wiring/make-offer.ts';
import type { Canvas, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { readConsumer, subscribe, withOwn } from '#features/design/model/wiring/read-subjects.ts';
import { consumerOf, filterConsumer } from './connect-consumer.ts';
import { connectInput } from './connect-input.ts';
import { storeSubjects } from './connect-stream.ts';
import { copyStream } from './copy-stream.ts';
import { mapSubject } from './map-subject.ts';
import { withOtherMeanings } from './other-meanings.ts';

/** Returns the outcome of drawing a line from one element to another; `null` if such a line has no meaning. */
export function connect(canvas: Canvas, from: ElementId, to: ElementId): OffersOrRefusal | null {
  const boxes = boxesOf(canvas);
  const [input, reader] = [boxes.input(from), boxes.input(to)];
  if (input) return from === to ? null : connectInput(canvas, input, to);
  if (reader) return from === `service ${reader.service}` ? null : connect(canvas, from, `service ${reader.service}`);
  const [start, end] = [boxes.get(from), boxes.get(to)];
  if (!start || !end || from === to) return null;
  if (end.is === 'service') return toService(canvas, start, end.name, false);
  if (start.is === 'service') {
    if (isSubjects(end)) return publish(canvas, start.name, end, false);
    if (end.is === 'stream')
      return refuse(
        'A service publishes to subjects, not to streams.',
        `Draw ${start.name} to a subject, and that to ${end.name}.`,
      );
    return end.is === 'bucket' ? bucketLine(canvas, start.name, 'puts', end.store.config, null) : null;
  }
  if (start.is === 'consumer') return null;
  if (end.is === 'bucket')
    return refuse(
      `${end.name} takes keys, not subjects.`,
      `Draw a service to ${end.name} to put ${end.store.kind === 'KV bucket' ? 'keys' : 'objects'}.`,
    );
  if (!isSubjects(start)) return end.is === 'stream' ? copyStream(canvas, start.store, end.store.config, false) : null;
  if (end.is === 'stream') return storeSubjects(canvas, start, end.store);
  if (end.is === 'consumer') return filterConsumer(canvas, start, end);
  if (start.is !== 'subject' || end.is !== 'subject') return null;
  const [[source], [target]] = [start.subjects, end.subjects];
  return source && target ? mapSubject(canvas, source, target) : null;
}

/**
 * Returns the outcome of drawing a line from a box to a service, which then reads from that box.
 *
 * @param isNew whether the gesture creates the service
 */
export function toService(canvas: Canvas, from: Box, service: string, isNew: boolean): OffersOrRefusal | null {
  switch (from.is) {
    case 'service':
      return null;
    case 'subject':
    case 'domain':
      return withOtherMeanings(canvas, from, service, subscribe(canvas, from, service, isNew));
    case 'consumer':
      return readConsumer(canvas, from, service, isNew);
    case 'bucket':
      return bucketLine(canvas, service, 'watches', from.store.config, isNew ? `service ${service}` : null);
    case 'stream':
      return readStream(canvas, from.store, service, isNew);
  }
}

/** Returns the outcome of drawing a line from a service to a subject or domain: the service becomes a publisher. */
export function publish(canvas: Canvas, service: string, to: SubjectsBox, isNew: boolean): OffersOrRefusal {
  const names = to.subjects.filter(({ planned }) => !planned.publishers?.includes(service)).map(({ name }) => name);
  if (names.length === 0) return refuse(`${service} publishes it already.`);
  return only(
    canvas,
    names.length === 1 ? 'Publish' : `Publish ${namesOf(names)}`,
    `let ${service} publish ${namesOf(names)}`,
    () => ({
      design: withSubjects(canvas.design, names, ({ publishers = [] }) => ({ publishers: [...publishers, service] })),
      element: isNew ? `service ${service}` : null,
    }),
  );
}

/**
 * Returns the outcome of drawing a line between a service and a bucket: the service puts into the bucket, or watches
 * it.
 *
 * @param element the service or the bucket, if the gesture creates it
 */
export function bucketLine(
  canvas: Canvas,
  service: string,
  field: 'puts' | 'watches',
  bucket: PlannedStream,
  element: ElementId | null,
): OffersOrRefusal {
  const label = bucket.name.slice(bucket.name.indexOf('_') + 1);
  const uses = canvas.design.services?.find(({ name }) => name === service)?.[field] ?? [];
  if (uses.includes(bucket.name)) return refuse(`${service} ${field === 'puts' ? 'puts into' : 'watches'} it already.`);
  const items = bucket.name.startsWith('KV_') ? 'keys' : 'objects';
  const effect = field === 'puts' ? `let ${service} put ${items} into ${label}` : `let ${service} watch ${label}`;
  return only(canvas, field === 'puts' ? `Put ${items}` : `Watch ${label}`, effect, () => ({
    design: withService(withStream(canvas.design, bucket), service, (entry) =>
      withUses(entry, field, [...uses, bucket.name]),
    ),
    element,
  }));
}

function readStream(canvas: Canvas, store: Store, service: string, isNew: boolean): OffersOrRefusal {
  const known = store.consumers.find((consumer) => consumer.service?.name === service);
  if (known) {
    const instead = consumerFilters(known.config).length === 0 ? null : `Draw a subject to ${known.name} to read more.`;
    return refuse(`${service} reads it already, through the consumer ${known.name}.`, instead);
  }
  const made = consumerOf(canvas, store, service);
  if (!('consumer' in made)) return made;
  const { consumer } = made;
  const filters = consumerFilters(consumer);
  const what = filters.length === 0 ? `all of ${store.label}` : `${namesOf(filters)} from ${store.label}`;
  const draft = (design: Design): Draft => ({
    design: withConsumer(design, consumer),
    readers: new Map([[consumerPath(consumer), service]]),
    element: isNew ? `service ${service}` : null,
  });
  const shared = offer(
    canvas,
    'Read through a new consumer',
    `let ${service} read ${what}, through a new consumer ${consumerName(consumer)}`,
    () => draft(canvas.design),
  );
  if (store.config['retention'] === 'workqueue') return { offers: [shared] };
  const own = offer(
    canvas,
    'A consumer for each instance',
    `let each instance of ${service} read ${what}, through a consumer of its own`,
    () => draft(withOwn(canvas.design, service, consumerPath(consumer))),
  );
  return { offers: [shared, own] };
}
