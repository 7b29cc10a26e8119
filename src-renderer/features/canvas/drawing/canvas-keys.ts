import type { KeyboardEvent } from 'react';
import { positionAfter } from '#features/canvas/model/arrange.ts';
import type { Card, Item } from '#features/design/model/system/drawing.ts';
import { matches } from '#renderer/actions/index.ts';
import { select } from './canvas-state.ts';
import { add, BOX_KINDS, BOXES, duplicate, remove, rename } from './commands.ts';
import type { Scene, Selection } from './scene.ts';

export interface KeyContext {
  scene: Scene;
  selection: Selection;
  /** Whether the drawing is no design, and so takes no edits. */
  isReadOnly?: boolean;
  /** Zooms into an item. */
  onOpen: (item: Item) => void;
  onBack: () => void;
  onMenu: (menu: 'line' | 'context') => void;
  /** Called when the user moves a card; `null` if the cards of this canvas cannot be moved. */
  onMove: ((card: Card, position: number[]) => void) | null;
}

const ARROWS: Record<string, readonly [right: number, down: number]> = {
  ArrowDown: [0, 1],
  ArrowUp: [0, -1],
  ArrowRight: [1, 0],
  ArrowLeft: [-1, 0],
};
/** How many pixels a key moves a card. */
const STEP = 24;

/** Returns the function to run for a key press on the canvas; `null` if the key has no meaning there. */
export function commandOfKey(event: KeyboardEvent, context: KeyContext): (() => void) | null {
  const { scene, selection, onOpen, onBack, onMenu } = context;
  const is = (keys: string): boolean => matches(event.nativeEvent, keys);
  const current = selection.items.at(-1);
  const isEmpty = current === undefined && selection.links.length === 0;
  if (event.altKey) return null;
  if (event.key in ARROWS || event.key === 'Home' || event.key === 'End') return () => navigate(event, context);
  if (context.isReadOnly) return is('Escape') ? () => select([]) : null;
  const kind = BOX_KINDS.find((candidate) => is(BOXES[candidate].key));
  if (kind) return () => add(scene, selection, kind);
  if (is('Mod+A')) return () => select(scene.drawing.cards.map((card) => card.key));
  if (is('Shift+F10') || event.key === 'ContextMenu') return () => onMenu('context');
  if (isEmpty) return is('Escape') || is('Backspace') ? onBack : null;
  if (is('Escape')) return () => select([]);
  if (is('Delete') || is('Backspace')) return () => remove(scene, selection);
  if (is('Mod+D')) return () => duplicate(scene, selection);
  if (is('F2')) return () => rename(selection);
  if (current && is('L')) return () => onMenu('line');
  if (current && is('Enter')) return () => onOpen(current);
  return null;
}

/** An arrow key moves the selection, extends it with Shift, and moves the selected card with Ctrl. */
function navigate(event: KeyboardEvent, { scene, selection, onMove }: KeyContext): void {
  const arrow = ARROWS[event.key];
  const current = selection.items.at(-1);
  if (arrow && (event.ctrlKey || event.metaKey)) {
    const card = current && scene.cardOf(current);
    if (card) onMove?.(card, positionAfter(card, scene.drawing, arrow[0] * STEP, arrow[1] * STEP));
    return;
  }
  const next = arrow && current ? scene.nearest(current, ...arrow) : scene.items.at(event.key === 'End' ? -1 : 0);
  if (next === undefined) return;
  const kept = event.shiftKey ? selection.items.filter((item) => item !== next) : [];
  select([...kept, next].map((item) => item.key));
}
