import { subjectsCollide } from '#basics/subject/subject.ts';
import { narrowPatterns } from '#features/design/model/advice/stream-patterns.ts';
import { consumerFilters, subscriberName, type Design, type PlannedStream } from '#features/design/model/document.ts';
import { followOnMap } from '#features/design/model/edit/follow-on-map.ts';
import { removeItem, withPatch } from '#features/design/model/edit/items.ts';
import { withService, withUses } from '#features/design/model/edit/service-uses.ts';
import {
  followSubjects,
  withHandler,
  withoutInputs,
  withoutOutputs,
} from '#features/design/model/flow/edit-handlers.ts';
import { consumerPath } from '#features/design/model/system/consumer-readers.ts';
import type { Input } from '#features/design/model/system/inputs.ts';
import { originsOf, SubjectRoutes } from '#features/design/model/system/routes.ts';
import {
  consumerElement,
  inputElement,
  systemOf,
  type Consumer,
  type Store,
  type Subject,
} from '#features/design/model/system/system.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { chosenSubjects, withConsumer, withStream } from '#features/design/model/wiring/assets.ts';
import { boxesOf, type Boxes } from '#features/design/model/wiring/boxes.ts';
import { applied, withSubjects, type Draft } from '#features/design/model/wiring/make-offer.ts';
import type { Canvas } from '#features/design/model/wiring/offer.ts';
import { withFilters } from '#features/design/model/wiring/patterns.ts';
import { followService } from '../references.ts';

/**
 * Removes boxes and lines from a design. A stream or consumer that loses its last line is removed too, because a stream
 * without subjects would use its name as its subject, and a consumer without filters would get every message.
 */
export class Removal {
  /**
   * The streams and consumers that were removed although the user did not select them, each with a label such as "the
   * consumer billing".
   */
  readonly alsoRemoved = new Map<Store | Consumer, string>();
  readonly #canvas: Canvas;
  readonly #boxes: Boxes;
  readonly #readers = new Map<string, null>();
  readonly #services: string[] = [];
  readonly #elements = new Set<string>();
  #design: Design;

  constructor(canvas: Canvas) {
    this.#canvas = canvas;
    this.#boxes = boxesOf(canvas);
    this.#design = canvas.design;
  }

  /** Returns the design after all removals, without the filters and notes that belonged to the removed parts. */
  finish(): Draft {
    this.#dropUnusedFilters();
    const isGone = (on: string): boolean =>
      this.#elements.has(on.replace(':', ' ')) || this.#elements.has(`subject ${on}`);
    const notes = this.#design.notes.filter(
      ({ on }) => !isGone(on) || this.#design.subjects.some(({ subject }) => subject.startsWith(`${on}.`)),
    );
    const design = followOnMap({ ...this.#design, notes }, (element) => (this.#elements.has(element) ? null : element));
    return { design, readers: this.#readers, goneServices: this.#services };
  }

  /** Removes a service. Its consumers stay, without a reader. */
  service(name: string): void {
    this.#services.push(name);
    this.#design = followService(this.#design, name, null);
  }

  /**
   * Removes planned subjects and their mappings. Also removes each stream subject that matches only removed subjects.
   */
  subjects(subjects: readonly Subject[]): void {
    const { mappings, stores } = this.#canvas.system;
    const gone = new Set(subjects);
    for (const { from, to } of mappings) if (gone.has(from) || gone.has(to)) this.mapping(from, to);
    for (const { name } of subjects) this.#elements.add(`subject ${name}`);
    this.#design = applied(this.#design, {
      steps: followSubjects(this.#design, new Map(subjects.map(({ name }) => [name, []]))),
    });
    this.#design = {
      ...this.#design,
      subjects: this.#design.subjects.filter(({ subject }) => !this.#elements.has(`subject ${subject}`)),
    };
    for (const store of stores) {
      const stream = this.#streamOf(store);
      const rest = stream?.subjects?.filter((pattern) => {
        const met = [...this.#boxes.subjects.colliding(pattern)];
        return met.length === 0 || !met.every((subject) => gone.has(subject));
      });
      // If the stream would be left without subjects, leave it unchanged, so that it stays on the canvas.
      if (stream && rest?.length && rest.length !== stream.subjects?.length && store.kind === 'stream')
        this.#design = withStream(this.#design, { ...stream, subjects: rest });
    }
  }

  /** Removes a stream or a bucket, with its consumers. */
  store(store: Store): void {
    const at = this.#design.streams.findIndex(({ name }) => name === store.name);
    if (at < 0) return;
    this.#design = applied(this.#design, removeItem(this.#design, 'streams', at));
    this.#elements.add(`stream ${store.name}`);
    for (const consumer of store.consumers) this.#elements.add(consumerElement(store, consumer));
    for (const copy of this.#canvas.system.stores) this.copy(store, copy);
  }

  consumer(store: Store, consumer: Consumer): void {
    const at = this.#design.consumers.findIndex((other) => consumerPath(other) === consumerPath(consumer.config));
    if (at >= 0) this.#design = applied(this.#design, removeItem(this.#design, 'consumers', at));
    this.#elements.add(consumerElement(store, consumer));
  }

  /** Removes an output of a service's handlers: of all, or of that for one input. */
  output(service: string, target: string, input?: string): void {
    if (this.#canvas.system.handlers.some((handler) => handler.service === service))
      this.#design = withService(this.#design, service, (own) => withoutOutputs(own, target, input));
  }

  /** Removes what a service does for an input. It still gets the input. */
  handler({ service, input, kind, routes }: Input): void {
    const overCore = routes.flatMap(({ subject, stores }) => (stores.length === 0 ? subject.name : []));
    this.#design = withSubjects(this.#design, overCore, ({ subscribers = [] }) => ({
      subscribers: subscribers.map(subscriberName).includes(service) ? subscribers : [...subscribers, service],
    }));
    this.#design = withService(this.#design, service, (own) =>
      withHandler(
        kind === 'bucket' ? withUses(own, 'watches', [...new Set([...(own.watches ?? []), input])]) : own,
        input,
        () => ({ input }),
      ),
    );
  }

  publisher(service: string, subjects: readonly Subject[]): void {
    for (const { name } of subjects) this.output(service, name);
    this.#design = withSubjects(
      this.#design,
      subjects.map(({ name }) => name),
      ({ publishers = [] }) => ({ publishers: publishers.filter((name) => name !== service) }),
    );
  }

  subscriber(subjects: readonly Subject[], service: string): void {
    this.#design = withoutInputs(
      this.#design,
      service,
      subjects.map(({ name }) => name),
    );
    this.#design = withSubjects(
      this.#design,
      subjects.map(({ name }) => name),
      ({ subscribers = [] }) => ({
        subscribers: subscribers.filter((subscriber) => subscriberName(subscriber) !== service),
      }),
    );
  }

  /** Removes the line from a consumer to the service that reads it. */
  reader(consumer: Consumer): void {
    this.#readers.set(consumerPath(consumer.config), null);
  }

  bucketUse(service: string, field: 'puts' | 'watches', store: Store): void {
    if (field === 'puts') this.output(service, store.name);
    else {
      const input = this.#boxes.input(inputElement({ service, input: store.name }));
      if (input?.handler) this.handler(input);
      this.subscriber([...this.#boxes.storedIn(store).keys()], service);
    }
    const uses = this.#design.services?.find(({ name }) => name === service)?.[field];
    if (uses)
      this.#design = withService(this.#design, service, (entry) =>
        withUses(
          entry,
          field,
          uses.filter((name) => name !== store.name),
        ),
      );
  }

  /** Narrows the subjects of a stream so that it no longer stores the given planned subjects. */
  stored(subjects: readonly Subject[], store: Store): void {
    const stream = this.#streamOf(store);
    if (!stream) return;
    const own = chosenSubjects(this.#canvas.design, stream);
    const isDirect = ({ name }: Subject): boolean => own.some((pattern) => subjectsCollide(pattern, toPattern(name)));
    const owned = [...this.#boxes.storedIn(store)]
      .filter(([subject]) => this.#boxes.routesOf(subject).some(({ stores }) => stores[0] === store))
      .flatMap(([subject, storedAs]) => {
        const group = subjects.includes(subject) ? -1 : 0;
        // The stream stores a mapped subject under the mapping's destination. If that destination is a planned subject
        // too, skip it here: the destination's own entry in this list decides whether the stream keeps capturing it.
        if (isDirect(subject)) return [{ pattern: toPattern(subject.name), group }];
        return group === 0 && !this.#boxes.subjects.hasColliding(toPattern(storedAs))
          ? [{ pattern: toPattern(storedAs), group }]
          : [];
      });
    const rest = narrowPatterns(own, owned);
    this.#replace(store, withPatch(stream, { subjects: rest.length === 0 ? undefined : rest }));
  }

  /** Narrows the filters of a consumer so that it no longer gets these subjects. */
  filtered(subjects: readonly Subject[], store: Store, consumer: Consumer): void {
    const filters = consumerFilters(consumer.config);
    const owned = [...this.#boxes.storedIn(store)].map(([subject, storedAs]) => ({
      pattern: toPattern(storedAs),
      group: subjects.includes(subject) ? -1 : 0,
    }));
    this.#setFilters(store, consumer, narrowPatterns(filters.length === 0 ? ['>'] : filters, owned));
  }

  /** Removes a source or a mirror. */
  copy(from: Store, to: Store): void {
    const stream = this.#streamOf(to);
    const isIt = (origin: unknown): boolean =>
      originsOf({ name: '', mirror: origin }).some(({ name, isExternal }) => name === from.name && !isExternal);
    const sources: unknown[] = Array.isArray(stream?.['sources']) ? stream['sources'] : [];
    if (!stream || ![stream['mirror'], ...sources].some(isIt)) return;
    const rest = sources.filter((source) => !isIt(source));
    this.#replace(
      to,
      withPatch(
        stream,
        isIt(stream['mirror'])
          ? { mirror: undefined, mirror_direct: undefined }
          : { sources: rest.length === 0 ? undefined : rest },
      ),
    );
  }

  /**
   * Removes the mapping destinations that lead from `from` to `to`. Keeps a destination that also maps another planned
   * subject.
   */
  mapping(from: Subject, to: Subject): void {
    const { design, system } = this.#canvas;
    const mappings = this.#design.mappings.flatMap((mapping) => {
      const rest = mapping.to.filter((target) => {
        const lines = new SubjectRoutes(
          { ...design, streams: [], mappings: [{ ...mapping, to: [target] }] },
          [],
        ).mappingsBetween(system.subjects);
        return !lines.some((line) => line.from === from && line.to === to) || lines.some((line) => line.from !== from);
      });
      return rest.length === mapping.to.length ? [mapping] : rest.length === 0 ? [] : [{ ...mapping, to: rest }];
    });
    this.#design = { ...this.#design, mappings };
  }

  #streamOf(store: Store): PlannedStream | undefined {
    return this.#design.streams.find(({ name }) => name === store.name);
  }

  #replace(store: Store, stream: PlannedStream): void {
    if (stream.subjects?.length || originsOf(stream).length > 0) this.#design = withStream(this.#design, stream);
    else {
      this.alsoRemoved.set(store, `the stream ${store.label}`);
      this.store(store);
    }
  }

  #setFilters(store: Store, consumer: Consumer, filters: readonly string[]): void {
    if (this.#elements.has(consumerElement(store, consumer))) return;
    if (filters.length > 0) this.#design = withConsumer(this.#design, withFilters(consumer.config, filters));
    else {
      this.alsoRemoved.set(consumer, `the consumer ${consumer.name}`);
      this.consumer(store, consumer);
    }
  }

  /** Removes the filters whose subjects no longer reach the stream. */
  #dropUnusedFilters(): void {
    const system = systemOf(this.#design);
    const after = boxesOf({ system });
    for (const store of this.#canvas.system.stores) {
      for (const consumer of store.consumers) {
        const now = after.get(consumerElement(store, consumer));
        if (now?.is !== 'consumer') continue;
        const filters = consumerFilters(now.consumer.config);
        const matches = (stored: ReadonlyMap<Subject, string>, filter: string): boolean =>
          [...stored.values()].some((name) => subjectsCollide(toPattern(name), filter));
        const rest = filters.filter(
          (filter) => matches(after.storedIn(now.store), filter) || !matches(this.#boxes.storedIn(store), filter),
        );
        if (rest.length < filters.length) this.#setFilters(store, consumer, rest);
      }
    }
  }
}
