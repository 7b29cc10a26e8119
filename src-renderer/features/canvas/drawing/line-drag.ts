import { connectToNothing } from '#features/canvas/model/gesture/connect-to-nothing.ts';
import type { Item, Point } from '#features/design/model/system/drawing.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import type { OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { outcomesFrom } from './commands.ts';
import { elementOf, type Scene } from './scene.ts';

/** A line that is released within this many pixels of a box connects to that box. */
const SLACK = 12;

/** What happens if the user releases a line at some point. `target` is `null` on the empty canvas. */
export interface Drop {
  target: Item | null;
  outcome: OffersOrRefusal;
}

/** A line that the user is dragging, with the outcome of releasing it on each box. */
export class LineDrag {
  readonly source: Item;
  readonly outcomes: ReadonlyMap<Item, OffersOrRefusal>;
  readonly #scene: Scene;
  readonly #from: ElementId;
  readonly #onNothing = new Map<string, Drop | null>();

  /** Returns `null` if no line can start at the item with this key. */
  static from(scene: Scene, key: string | null): LineDrag | null {
    const source = key === null ? undefined : scene.item(key);
    const from = source ? elementOf(source) : null;
    return source && from ? new LineDrag(scene, source, from) : null;
  }

  private constructor(scene: Scene, source: Item, from: ElementId) {
    this.source = source;
    this.outcomes = outcomesFrom(scene, from);
    this.#scene = scene;
    this.#from = from;
  }

  dropAt(point: Point): Drop | null {
    const items = this.#scene.itemsAt(point, SLACK);
    if (items[0] === this.source) return null;
    for (const target of items) {
      const outcome = this.outcomes.get(target);
      if (outcome) return { target, outcome };
    }
    const column = this.#scene.drawing.isFlow ? 'anywhere' : this.#scene.columnAt(point)?.id;
    if (items.length > 0 || column === undefined) return null;
    if (!this.#onNothing.has(column)) {
      const outcome = connectToNothing(this.#scene.canvas, this.#from, column);
      this.#onNothing.set(column, outcome && { target: null, outcome });
    }
    return this.#onNothing.get(column) ?? null;
  }
}
