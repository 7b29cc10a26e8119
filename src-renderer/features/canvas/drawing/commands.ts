import { addBox } from '#features/canvas/model/gesture/add.ts';
import { connectToNothing } from '#features/canvas/model/gesture/connect-to-nothing.ts';
import { connect } from '#features/canvas/model/gesture/connect.ts';
import { duplicateBoxes } from '#features/canvas/model/gesture/duplicate.ts';
import { outcomeOf } from '#features/canvas/model/gesture/join-offers.ts';
import { describeLine, linesOf } from '#features/canvas/model/gesture/lines.ts';
import { removeBoxes, removeLines } from '#features/canvas/model/gesture/remove.ts';
import type { Column, Item, Link } from '#features/design/model/system/drawing.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import { refuse } from '#features/design/model/wiring/make-offer.ts';
import type { BoxKind, Line, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import type { IconName } from '#renderer/ui/Icon.tsx';
import type { MenuEntry, MenuGroup } from '#renderer/ui/Menu.tsx';
import { perform, useCanvas } from './canvas-state.ts';
import { elementOf, lineOf, type Scene, type Selection } from './scene.ts';

/* What the user can do on the canvas. Buttons, menus and keys all run these functions. */

export const BOXES: Record<BoxKind, { label: string; icon: IconName; key: string; column: Column['id'] }> = {
  service: { label: 'Service', icon: 'service', key: 'V', column: 'publishers' },
  subject: { label: 'Subject', icon: 'subject', key: 'U', column: 'subjects' },
  stream: { label: 'Stream', icon: 'streams', key: 'S', column: 'stores' },
  consumer: { label: 'Consumer', icon: 'consumer', key: 'C', column: 'stores' },
  bucket: { label: 'Bucket', icon: 'kv', key: 'B', column: 'stores' },
  'object-store': { label: 'Object store', icon: 'objects', key: 'O', column: 'stores' },
  reader: { label: 'Reader', icon: 'service', key: 'R', column: 'readers' },
};
export const BOX_KINDS = Object.keys(BOXES) as BoxKind[];

/**
 * Label prefixes, by column, for the entries of `lineMenu` that create a box. Subjects and streams need no prefix,
 * because their labels already name the new box.
 */
const NEW_IN: Record<Column['id'], string> = {
  publishers: 'New service: ',
  subjects: '',
  stores: '',
  readers: 'New reader: ',
};

export function add({ canvas }: Scene, { items }: Selection, kind: BoxKind): void {
  perform(addBox(canvas, kind, items.at(-1)?.holds[0] ?? null), { asksName: true });
}

export function rename({ items: [item, ...others] }: Selection): void {
  const element = item && others.length === 0 ? elementOf(item) : null;
  // An input has the name of its subject, consumer or bucket.
  const reason = 'Rename it where it comes from: in the row that sends it, or in the stream that has it.';
  if (element?.startsWith('input ')) perform(refuse(reason));
  else if (element) useCanvas.setState({ naming: element, isNamingNew: false, taken: null });
}

export function duplicate({ canvas }: Scene, { items }: Selection): void {
  if (items.length > 0) perform(duplicateBoxes(canvas, elementsIn(items)));
}

/** Removes the selected boxes, or the selected lines if no box is selected. */
export function remove({ canvas }: Scene, { items, links }: Selection): void {
  const boxes = items.filter((item) => lineOf(item) === undefined);
  // The row of an output stands for its line, and not for the subject or bucket, which others may use too.
  const lines = items.length > 0 ? items.flatMap((item) => lineOf(item) ?? []) : links.flatMap(removableLines);
  if (boxes.length > 0) perform(removeBoxes(canvas, elementsIn(boxes)));
  else if (lines.length > 0) perform(removeLines(canvas, lines));
}

/** The lines that go when a link is removed. By flow, a link from the row of an output leaves that row. */
export function removableLines({ lines, metered }: Link): readonly Line[] {
  const ends = metered === undefined ? [] : lines.filter(({ from }) => from.startsWith('subject '));
  return ends.length > 0 ? ends : (metered ?? lines);
}

/**
 * Returns, for each item on the canvas, what would happen if the user drew a line from the element `from` to that item.
 * Items for which such a line has no meaning are left out.
 */
export function outcomesFrom({ canvas, items }: Scene, from: ElementId): Map<Item, OffersOrRefusal> {
  return new Map(
    items.flatMap((item) => {
      // Only a service can draw to the output of another. Any other line is meant for the service that has the row.
      const to = lineOf(item) && !/^(?:input|service) /.test(from) ? null : elementOf(item);
      const outcome = to === null ? null : connect(canvas, from, to);
      return outcome === null ? [] : [[item, outcome] as const];
    }),
  );
}

/**
 * Builds the menu with which a keyboard user draws a line from an item. Entries for existing targets begin with the
 * target's name, for type-ahead.
 */
export function lineMenu(scene: Scene, source: Item): MenuGroup[] {
  const from = elementOf(source);
  if (from === null) return [];
  // Key the targets by element, so that a service drawn as both publisher and reader is listed once.
  const targets = new Map(
    [...outcomesFrom(scene, from)].map(([item, outcome]) => [elementOf(item), { item, outcome }]),
  );
  const possible: MenuEntry[] = [];
  const refused: MenuEntry[] = [];
  for (const { item, outcome } of targets.values()) {
    if ('offers' in outcome) possible.push(...offerEntries(item.key, `${item.label}: `, outcome, false));
    else if (outcome.refusal.others)
      possible.push(...offerEntries(item.key, `${item.label}, instead: `, outcomeOf(outcome.refusal.others()), false));
    else
      refused.push({
        id: item.key,
        label: item.label,
        detail: outcome.refusal.reason,
        onSelect: () => perform(outcome),
      });
  }
  const fresh = scene.drawing.isFlow
    ? offerEntries('new', '', connectToNothing(scene.canvas, from, 'anywhere'), true)
    : scene.drawing.columns.flatMap(({ id }) =>
        offerEntries(id, NEW_IN[id], connectToNothing(scene.canvas, from, id), true),
      );
  return [
    { heading: 'To something new', entries: fresh },
    { heading: 'To', entries: possible },
    { heading: 'Not possible', entries: refused },
  ];
}

/** Builds the context menu for the selection, or for the canvas if nothing is selected. */
export function contextMenu(scene: Scene, selection: Selection, drawLine: () => void): MenuGroup[] {
  const [item, ...others] = selection.items;
  const element = item && others.length === 0 ? elementOf(item) : null;
  const adding = BOX_KINDS.map((kind): MenuEntry => {
    const { label, icon, key } = BOXES[kind];
    return { id: kind, label, icon, keys: key, onSelect: () => add(scene, selection, kind) };
  });
  if (!item && selection.links.length === 0) return [{ heading: 'Add', entries: adding }];
  const ofOne: MenuEntry[] = [
    { id: 'line', label: 'Draw a line …', keys: 'L', onSelect: drawLine },
    { id: 'rename', label: 'Rename', keys: 'F2', onSelect: () => rename(selection) },
  ];
  const ofBoxes: MenuEntry[] = [
    { id: 'duplicate', label: 'Duplicate', keys: 'Ctrl D', onSelect: () => duplicate(scene, selection) },
    { id: 'remove', label: 'Remove', keys: 'Del', onSelect: () => remove(scene, selection) },
  ];
  const lines = item ? linesAt(scene, element) : selection.links.flatMap((link) => link.lines);
  return [
    { entries: [...(element === null ? [] : ofOne), ...(item ? ofBoxes : [])] },
    {
      heading: 'Remove a line',
      entries: lines.map((line, at) => ({
        id: `line ${at}`,
        label: describeLine(line),
        onSelect: () => perform(removeLines(scene.canvas, [line])),
      })),
    },
  ];
}

function linesAt({ canvas }: Scene, element: ElementId | null): Line[] {
  return linesOf(canvas.system).filter(({ from, to }) => from === element || to === element);
}

function offerEntries(id: string, prefix: string, outcome: OffersOrRefusal | null, asksName: boolean): MenuEntry[] {
  const offers = outcome !== null && 'offers' in outcome ? outcome.offers : [];
  return offers.map((offer, at) => ({
    id: `${id} ${at}`,
    label: `${prefix}${offer.label}`,
    onSelect: () => perform({ offers: [offer] }, { asksName }),
  }));
}

function elementsIn(items: readonly Item[]): ElementId[] {
  return [...new Set(items.filter((item) => !item.isUnplanned).flatMap((item) => item.holds))];
}
