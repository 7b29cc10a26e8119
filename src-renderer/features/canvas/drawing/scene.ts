import {
  itemsOf,
  type Box,
  type Card,
  type Drawing,
  type Item,
  type Link,
  type Part,
  type Point,
} from '#features/design/model/system/drawing.ts';
import { serviceOfInput, type ElementId } from '#features/design/model/system/system.ts';
import type { Canvas, Line } from '#features/design/model/wiring/offer.ts';

/** A design as it is on screen: its drawing, with lookups for the boxes. */
export class Scene {
  readonly canvas: Canvas;
  readonly drawing: Drawing;
  /** Cards and their parts, with positions in the drawing. */
  readonly items: readonly Item[];
  readonly #byKey: ReadonlyMap<string, Item>;
  readonly #byElement = new Map<string, Item>();
  readonly #cards = new Map<string, Card>();

  constructor(canvas: Canvas, drawing: Drawing) {
    this.canvas = canvas;
    this.drawing = drawing;
    this.items = itemsOf(drawing);
    this.#byKey = new Map(this.items.map((item) => [item.key, item]));
    for (const item of this.items) for (const element of item.holds) this.#byElement.set(element, item);
    for (const card of drawing.cards) for (const { key } of [card, ...card.parts]) this.#cards.set(key, card);
  }

  /**
   * Finds an item of the drawing. `key` is either the item's own key, or the id of a design element that the item
   * shows.
   */
  item(key: string): Item | undefined {
    return this.#byKey.get(key) ?? this.#byElement.get(key);
  }

  /** Returns the card that contains the item, or the item itself if it is a card. */
  cardOf(item: Item): Card | undefined {
    return this.#cards.get(item.key);
  }

  /** Returns the bounds of an item. For a card with rows, returns only those of its header. */
  headOf(item: Item): Box {
    const card = this.cardOf(item);
    return card?.key === item.key && card.parts[0]?.form === 'row' ? { ...item, height: card.head.height } : item;
  }

  /** The items at a point, the innermost first. */
  itemsAt({ x, y }: Point, slack = 0): Item[] {
    const contains = (box: Box, by: number): boolean =>
      x >= box.x - by && x <= box.x + box.width + by && y >= box.y && y <= box.y + box.height;
    const inside = this.items.filter((item) => contains(item, 0));
    return (inside.length > 0 ? inside : this.items.filter((item) => contains(item, slack))).toReversed();
  }

  /** The column that is nearest to a point; `undefined` in a layout without columns. */
  columnAt({ x }: Point) {
    const distance = (column: Pick<Box, 'x' | 'width'>): number => Math.max(column.x - x, x - column.x - column.width);
    return this.drawing.columns.toSorted((a, b) => distance(a) - distance(b))[0];
  }

  selection(keys: readonly string[]): Selection {
    return {
      items: [...new Set(keys.flatMap((key) => this.item(key) ?? []))],
      links: this.drawing.links.filter((link) => keys.includes(link.key)),
    };
  }

  /** The closest item in this direction, or `from` if there is none. */
  nearest(from: Item, right: number, down: number): Item {
    let best = from;
    let min = Infinity;
    for (const item of this.items) {
      const along = right * (item.x - from.x) + down * (item.y - from.y);
      const aside = down === 0 ? Math.abs(item.y - from.y) : Math.abs(item.x - from.x);
      if (along > 2 && along + aside * 2 < min) [best, min] = [item, along + aside * 2];
    }
    return best;
  }
}

export interface Selection {
  items: readonly Item[];
  links: readonly Link[];
}

/**
 * Returns the element to which gestures on an item apply; `null` if the item represents several elements, or is not in
 * the design.
 */
export function elementOf({ holds, isUnplanned }: Item): ElementId | null {
  return holds.length > 1 || isUnplanned ? null : (holds[0] ?? null);
}

/** The elements that routes have for an item. The input of a service stands for the service. */
export function routeElementsOf({ holds }: Pick<Item, 'holds'>): ElementId[] {
  return holds.map((element): ElementId =>
    element.startsWith('input ') ? `service ${serviceOfInput(element)}` : element,
  );
}

/** The line that an item stands for, if it is the row of an output. */
export function lineOf(item: Item): Line | undefined {
  return (item as Partial<Part>).line;
}

/** Converts a box to the CSS position and size of an element on the canvas. */
export function boxStyle({ x, y, width, height }: Box) {
  return { left: x, top: y, width, height };
}
