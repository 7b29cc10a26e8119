import {
  CORE_SCHEMA,
  EVENT_ID,
  getScalarValue,
  parseEvents,
  SCALAR_STYLE,
  type Event,
  type ScalarEvent,
} from 'js-yaml';
import { MAX_DEPTH, put } from './bounded-data.ts';
import { commentsBetween, type Comment } from './comments.ts';
import type { KeyPositions } from './key-positions.ts';
import type { MakeScalar } from './spelling.ts';

/*
 * Jetlab has two YAML libraries, because neither is enough. `yaml` needs two seconds and 300 MB for a design of 10,000
 * subjects. `js-yaml` is ten times faster, but refuses a closing bracket below its key, as many people write it.
 */

export interface QuickData {
  value: unknown;
  positions: KeyPositions;
  comments: Comment[];
}

/**
 * Reads one map or list with `js-yaml`. Returns `null` for a text that is left to `yaml`: one with an error, a repeated
 * key, an anchor, a tag, a directive or a second document.
 */
export function readQuickly(text: string, make: MakeScalar = (value) => value): QuickData | null {
  try {
    const events = parseEvents(text, { maxDepth: MAX_DEPTH });
    const [document, root] = events;
    const isCollection = root?.type === EVENT_ID.MAPPING || root?.type === EVENT_ID.SEQUENCE;
    if (document?.type !== EVENT_ID.DOCUMENT || document.directives.length > 0 || !isCollection) return null;
    const builder = new DataBuilder(text, events, make);
    const value = builder.root();
    const scalars = events.filter((event) => event.type === EVENT_ID.SCALAR);
    return { value, positions: builder.positions, comments: commentsBetween(text, scalars) };
  } catch {
    return null;
  }
}

/** Makes data of the events of one document, and throws at an event that it does not take. */
class DataBuilder {
  readonly positions: KeyPositions = new Map();
  readonly #text: string;
  readonly #events: readonly Event[];
  readonly #make: MakeScalar;
  #at = 1;
  /** Where the last node begins. An empty value has no place of its own. */
  #offset = 0;

  constructor(text: string, events: readonly Event[], make: MakeScalar) {
    this.#text = text;
    this.#events = events;
    this.#make = make;
  }

  root(): unknown {
    const value = this.#value(this.#next());
    return this.#at + 1 === this.#events.length ? value : leave();
  }

  /** The next node; `null` at the end of a map or list. */
  #next(): Event | null {
    const event = this.#events[this.#at++];
    if (event === undefined || event.type === EVENT_ID.POP) return null;
    if (!('tagStart' in event) || event.tagStart >= 0 || event.anchorStart >= 0) return leave();
    if (event.type !== EVENT_ID.SCALAR) this.#offset = event.start;
    else if (event.valueStart >= 0) this.#offset = event.valueStart - (event.style === SCALAR_STYLE.PLAIN ? 0 : 1);
    return event;
  }

  #value(event: Event | null): unknown {
    if (event?.type === EVENT_ID.SCALAR) return this.#scalar(event);
    const offsets = new Map<string | number, number>();
    const holder = event?.type === EVENT_ID.MAPPING ? this.#map(offsets) : this.#list(offsets);
    this.positions.set(holder, offsets);
    return holder;
  }

  #scalar(event: ScalarEvent): unknown {
    const written = getScalarValue(this.#text, event);
    const value = event.style === SCALAR_STYLE.PLAIN ? CORE_SCHEMA.resolveImplicitScalarTag(written).value : written;
    return this.#make(value, written, this.#offset);
  }

  #list(offsets: Map<string | number, number>): unknown[] {
    const list: unknown[] = [];
    for (let item = this.#next(); item !== null; item = this.#next()) {
      offsets.set(list.length, this.#offset);
      list.push(this.#value(item));
    }
    return list;
  }

  #map(offsets: Map<string | number, number>): object {
    const map: Record<string, unknown> = {};
    for (let key = this.#next(); key !== null; key = this.#next()) {
      const name = key.type === EVENT_ID.SCALAR ? getScalarValue(this.#text, key) : leave();
      if (name === '<<' || offsets.has(name)) leave();
      offsets.set(name, this.#offset);
      put(map, name, this.#value(this.#next()));
    }
    return map;
  }
}

function leave(): never {
  throw new Error('Only `yaml` reads this');
}
