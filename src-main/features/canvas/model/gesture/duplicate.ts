import { tokenOf } from '#basics/subject/tokens.ts';
import {
  consumerFilters,
  subscriberName,
  type Design,
  type PlannedStream,
  type PlannedSubject,
} from '#features/design/model/document.ts';
import { addSubjects, withPatch } from '#features/design/model/edit/items.ts';
import { withService } from '#features/design/model/edit/service-uses.ts';
import { withFollowedUses } from '#features/design/model/flow/edit-handlers.ts';
import { asWritten } from '#features/design/model/flow/with-flows.ts';
import { joined } from '#features/design/model/lint/fixes.ts';
import { consumerPath } from '#features/design/model/system/consumer-readers.ts';
import {
  systemOf,
  type Consumer,
  type ElementId,
  type Store,
  type Subject,
} from '#features/design/model/system/system.ts';
import { COMMENT_KEY } from '#features/design/model/text/comments.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { checkConsumer, checkStream, withConsumer, withStream } from '#features/design/model/wiring/assets.ts';
import { boxesOf, isSubjects, type Box } from '#features/design/model/wiring/boxes.ts';
import {
  applied,
  namesOf,
  only,
  refuse,
  withSubjects,
  type Refused,
} from '#features/design/model/wiring/make-offer.ts';
import {
  consumerNameFor,
  freeConsumerName,
  freeName,
  freeStreamName,
} from '#features/design/model/wiring/new-items.ts';
import type { Canvas, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { streamPatternsOf, withFilters } from '#features/design/model/wiring/patterns.ts';
import { renamedSubscriber } from '../references.ts';
import { freeServiceName } from './new-boxes.ts';
import { inDomain } from './rename-subjects.ts';

/**
 * Copies boxes under unused names. A copy gets the settings and the lines of its original, except lines that cannot
 * exist twice, such as a second consumer of a work queue. A line between two selected boxes is drawn between their
 * copies.
 */
export function duplicateBoxes(canvas: Canvas, elements: readonly ElementId[]): OffersOrRefusal {
  const boxes = [...new Set(elements)].flatMap((element) => boxesOf(canvas).get(element) ?? []);
  const [first] = boxes;
  if (!first) return refuse('Nothing is selected.');
  const copies = new Copies(canvas);
  const refused = copies.make(boxes);
  if (refused) return refused;
  const what = boxes.length <= 2 ? namesOf(boxes.map(({ name }) => name)) : `${boxes.length} boxes`;
  return only(canvas, 'Duplicate', `duplicate ${what}`, () => ({
    design: copies.design,
    readers: copies.readers,
    element: copies.elementOf(first),
  }));
}

class Copies {
  design: Design;
  readonly readers = new Map<string, string | null>();
  readonly #canvas: Canvas;
  readonly #services = new Map<string, string>();
  readonly #subjects = new Map<Subject, string>();
  readonly #stores = new Map<Store, string>();
  readonly #consumers = new Map<Consumer, string>();

  constructor(canvas: Canvas) {
    this.#canvas = canvas;
    this.design = canvas.design;
  }

  make(boxes: readonly Box[]): Refused | null {
    for (const box of boxes) if (box.is === 'service') this.#service(box.name);
    for (const box of boxes) if (box.is === 'domain') this.#domain(box.name, box.subjects);
    for (const box of boxes)
      if (box.is === 'subject') for (const subject of box.subjects) this.#subject(subject, this.#nameBeside(subject));
    for (const [from, to] of this.#services) this.#clientLines(from, to);
    for (const box of boxes) {
      const refused = box.is === 'stream' || box.is === 'bucket' ? this.#store(box.store) : null;
      if (refused) return refused;
    }
    for (const store of this.#canvas.system.stores) {
      for (const consumer of store.consumers) {
        const isSelected = boxes.some((box) => box.is === 'consumer' && box.consumer === consumer);
        if (!isSelected && !this.#services.has(consumer.service?.name ?? '')) continue;
        const refused = this.#consumer(store, consumer);
        // Refuse only if the user selected the consumer itself. When a service is copied, skip a consumer that cannot
        // exist twice, as in a work queue.
        if (refused && isSelected) return refused;
      }
    }
    this.#followConsumers();
    return null;
  }

  /** Lets the copy of a service name its own consumers, where its original names one. */
  #followConsumers(): void {
    const copies = new Map([...this.#consumers].map(([{ config }, path]) => [consumerPath(config), path]));
    const paths = new Set(this.#canvas.design.consumers.map(consumerPath));
    for (const name of this.#services.values())
      this.design = withService(this.design, name, (own) =>
        withFollowedUses(own, (use) => (paths.has(use) ? (copies.get(use) ?? null) : use)),
      );
  }

  elementOf(box: Box): ElementId {
    if (box.is === 'service') return `service ${this.#services.get(box.name)}`;
    if (box.is === 'consumer') return `consumer ${this.#consumers.get(box.consumer)}`;
    if (!isSubjects(box)) return `stream ${this.#stores.get(box.store)}`;
    const [name] = box.subjects.map((subject) => this.#subjects.get(subject));
    if (box.is === 'subject') return `subject ${name}`;
    return `domain ${systemOf(this.design).subjects.find((subject) => subject.name === name)?.domain}`;
  }

  #service(from: string): void {
    const name = freeServiceName(this.design, `${from}-copy`);
    const {
      consumers: _names,
      reads,
      ...entry
    } = this.design.services?.find((service) => service.name === from) ?? { name };
    this.design = withService(this.design, name, () => ({ ...entry, name, ...(reads ? { reads: [] } : {}) }));
    this.#services.set(from, name);
  }

  #domain(domain: string, subjects: readonly Subject[]): void {
    const isTaken = (name: string): boolean => subjects.some((subject) => this.#has(inDomain(subject, name)));
    const name = freeName(`${domain}-copy`, isTaken);
    for (const subject of subjects) this.#subject(subject, inDomain(subject, name));
  }

  /** Returns an unused name for the copy of a subject, by changing its last literal token. */
  #nameBeside({ name }: Subject): string {
    const tokens = name.split('.');
    const at = tokens.findLastIndex((token) => tokenOf(token).is === 'literal');
    const named = (word: string): string => (at < 0 ? [word, ...tokens] : tokens.with(at, word)).join('.');
    return named(freeName(at < 0 ? 'copy' : `${tokens[at]}-copy`, (word) => this.#has(named(word))));
  }

  #has(name: string): boolean {
    return this.design.subjects.some(({ subject }) => toPattern(subject) === toPattern(name));
  }

  #subject(subject: Subject, name: string): void {
    if (this.#subjects.has(subject)) return;
    const written = asWritten(subject.planned);
    const { publishers = [], subscribers = [] } = written;
    const copy: PlannedSubject = { ...withoutComment(written), subject: name };
    this.design = withSubjects(applied(this.design, addSubjects(this.design, [copy])), [name], () => ({
      publishers: publishers.map((service) => this.#services.get(service) ?? service),
      subscribers: subscribers
        .filter((subscriber) => this.#isCore(subject, subscriberName(subscriber)))
        .map((subscriber) =>
          renamedSubscriber(subscriber, this.#services.get(subscriberName(subscriber)) ?? subscriberName(subscriber)),
        ),
    }));
    this.#subjects.set(subject, name);
  }

  #isCore(subject: Subject, service: string): boolean {
    return boxesOf(this.#canvas)
      .routesOf(subject)
      .some(({ reader, consumer }) => reader?.name === service && !consumer);
  }

  #clientLines(from: string, to: string): void {
    const subjects = new Map(
      this.#canvas.system.subjects
        .filter((subject) => !this.#subjects.has(subject))
        .map((subject) => [subject.name, subject]),
    );
    this.design = withSubjects(
      this.design,
      [...subjects.keys()],
      ({ subject: name, publishers = [], subscribers = [] }) => {
        const subject = subjects.get(name);
        const own =
          subject && this.#isCore(subject, from)
            ? subscribers.find((subscriber) => subscriberName(subscriber) === from)
            : undefined;
        return {
          ...(publishers.includes(from) ? { publishers: [...publishers, to] } : {}),
          ...(own === undefined ? {} : { subscribers: [...subscribers, renamedSubscriber(own, to)] }),
        };
      },
    );
  }

  #store(store: Store): Refused | null {
    const name =
      store.kind === 'stream'
        ? freeStreamName(this.design, `${store.name}_COPY`)
        : freeName(`${store.name}-copy`, (other) => this.design.streams.some((stream) => stream.name === other));
    const subjects =
      store.kind === 'stream'
        ? this.#copiedInto(store)
        : (store.config.subjects ?? []).map((subject) =>
            subject.replace(`.${store.label}.`, `.${name.slice(name.indexOf('_') + 1)}.`),
          );
    // Drop `subject_transform` and `republish` from the copy, because they refer to the subjects of the original.
    const stream: PlannedStream = withPatch(withoutComment(store.config), {
      name,
      subjects: subjects.length === 0 ? undefined : subjects,
      subject_transform: undefined,
      republish: undefined,
    });
    const refused = checkStream(this.design, stream);
    this.design = withStream(this.design, stream);
    this.#stores.set(store, name);
    return refused;
  }

  /**
   * Returns the subjects for the copy of a stream: the duplicates of the subjects that the original stores. Leaves out
   * a duplicate that an existing stream already captures with a wildcard.
   */
  #copiedInto(store: Store): string[] {
    const boxes = boxesOf(this.#canvas);
    const patterns = [...this.#subjects].flatMap(([subject, name]) =>
      boxes.storeOf(subject) === store ? streamPatternsOf(this.design, name) : [],
    );
    return joined(
      [],
      patterns.filter((pattern) => !boxes.stores.hasColliding(pattern)),
    );
  }

  #consumer(store: Store, consumer: Consumer): Refused | null {
    const boxes = boxesOf(this.#canvas);
    const read = [...this.#subjects].flatMap(([subject, name]) =>
      boxes.routesOf(subject).some((route) => route.consumer === consumer) ? [toPattern(name)] : [],
    );
    const filters = consumerFilters(consumer.config);
    const copied = this.#stores.get(store);
    // If the stream was duplicated too, the new consumer goes on the duplicate stream in two cases: (1) the consumer
    // has no filter; (2) the consumer reads a duplicated subject, and the duplicate stream stores at least one
    // duplicated subject. Otherwise the new consumer goes on the original stream.
    const stream =
      copied !== undefined && (filters.length === 0 || (read.length > 0 && this.#copiedInto(store).length > 0))
        ? copied
        : store.name;
    const reader = this.#services.get(consumer.service?.name ?? '') ?? null;
    const name = freeConsumerName(
      this.design,
      stream,
      reader === null ? `${consumer.name || 'consumer'}-copy` : consumerNameFor(reader),
    );
    const { deliver_subject: deliver } = consumer.config;
    const copy = withFilters(
      withPatch(withoutComment(consumer.config), {
        stream,
        durable_name: name,
        name: undefined,
        deliver_subject: deliver ? `${String(deliver)}-${name}` : undefined,
      }),
      stream === store.name || filters.length === 0 ? filters : joined([], read),
    );
    const refused = checkConsumer(this.design, copy);
    if (refused) return refused;
    this.design = withConsumer(this.design, copy);
    this.readers.set(consumerPath(copy), reader);
    this.#consumers.set(consumer, consumerPath(copy));
    return null;
  }
}

function withoutComment<T extends Record<string, unknown>>({ [COMMENT_KEY]: _comment, ...item }: T): T {
  return item as T;
}
