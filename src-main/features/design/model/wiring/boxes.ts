import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { streamSubjects } from '../document.ts';
import { inputsOf, type Input } from '../system/inputs.ts';
import {
  consumerElement,
  type Consumer,
  type ElementId,
  type Route,
  type Service,
  type Store,
  type Subject,
  type System,
} from '../system/system.ts';
import { toPattern } from '../tokens.ts';
import type { Canvas } from './offer.ts';

/** One subject, or the subjects of a domain. */
export interface SubjectsBox {
  is: 'subject' | 'domain';
  name: string;
  subjects: readonly Subject[];
}

export interface ConsumerBox {
  is: 'consumer';
  name: string;
  store: Store;
  consumer: Consumer;
}

/** The part of the design that an element of the canvas represents. `name` is the name that the canvas shows. */
export type Box =
  | { is: 'service'; name: string; service: Service }
  | { is: 'stream' | 'bucket'; name: string; store: Store }
  | SubjectsBox
  | ConsumerBox;

/**
 * Lookup tables for the boxes on the canvas. The tables are built once per `System` (the services, streams and routes
 * of a design), because a drag queries every box.
 */
export class Boxes {
  readonly subjects = new PatternIndex<Subject>();
  /** Finds the streams whose subjects overlap with a pattern. */
  readonly stores = new PatternIndex<Store>();
  readonly #boxes = new Map<ElementId, Box>();
  readonly #system: System;
  readonly #routes: ReadonlyMap<Subject, readonly Route[]>;
  readonly #stored = new Map<Store, Map<Subject, string>>();

  constructor(system: System) {
    this.#system = system;
    for (const service of system.services)
      this.#boxes.set(`service ${service.name}`, { is: 'service', name: service.name, service });
    for (const subject of system.subjects) {
      this.#boxes.set(`subject ${subject.name}`, { is: 'subject', name: subject.name, subjects: [subject] });
      this.subjects.add(toPattern(subject.name), subject);
    }
    for (const [name, subjects] of Map.groupBy(system.subjects, (subject) => subject.domain))
      this.#boxes.set(`domain ${name}`, { is: 'domain', name, subjects });
    for (const store of system.stores) {
      const is = store.kind === 'stream' ? 'stream' : 'bucket';
      this.#boxes.set(`stream ${store.name}`, { is, name: store.label, store });
      this.#stored.set(store, new Map());
      for (const pattern of streamSubjects(store.config)) this.stores.add(pattern, store);
      for (const consumer of store.consumers)
        this.#boxes.set(consumerElement(store, consumer), { is: 'consumer', name: consumer.name, store, consumer });
    }
    this.#routes = Map.groupBy(system.routes, (route) => route.subject);
    for (const { stores, subject, storedAs } of system.routes) {
      const last = stores.at(-1);
      if (last) this.#stored.get(last)?.set(subject, storedAs);
    }
  }

  /** `null` if the system has no such element. */
  get(element: ElementId | null): Box | null {
    return (element === null ? undefined : this.#boxes.get(element)) ?? null;
  }

  /** `null` if the element is no input of a service. */
  input(element: ElementId | null): Input | null {
    return (element?.startsWith('input ') && inputsOf(this.#system).find((input) => input.element === element)) || null;
  }

  routesOf(subject: Subject): readonly Route[] {
    return this.#routes.get(subject) ?? [];
  }

  /** The stream that stores the subject directly, not through a mirror or source; `null` if there is none. */
  storeOf(subject: Subject): Store | null {
    return this.routesOf(subject).find((route) => route.stores.length > 0)?.stores[0] ?? null;
  }

  /**
   * Returns the planned subjects that this stream stores or copies. Each maps to the subject that its messages have in
   * the stream, after any mapping or transform.
   */
  storedIn(store: Store): ReadonlyMap<Subject, string> {
    return this.#stored.get(store) ?? new Map();
  }
}

const known = new WeakMap<System, Boxes>();

export function boxesOf({ system }: Pick<Canvas, 'system'>): Boxes {
  const boxes = known.get(system) ?? new Boxes(system);
  known.set(system, boxes);
  return boxes;
}

export function isSubjects(box: Box): box is SubjectsBox {
  return box.is === 'subject' || box.is === 'domain';
}
