import { MARGIN, textWidth, within, type Column, type Purpose } from './drawing.ts';
import type { Service, System } from './system.ts';

/*
 * This file computes the horizontal layout of the system map by domain: which services are in the publisher and reader
 * columns, and how wide the columns are.
 */

const WIDEST_GAP = 230;
/**
 * The relative width of the gap before each column. The gap before the readers is widest, because most lines cross
 * there.
 */
const GAP_SHARES = { publishers: 0, subjects: 0.85, stores: 0.7, readers: 1.45 };
/** On the canvas the gap before the streams is wider, because the user draws the most lines there. */
const CANVAS_GAP_SHARES = { publishers: 0, subjects: 0.75, stores: 1.05, readers: 1.05 };

export interface Sides {
  publishers: Service[];
  readers: Service[];
}

/** Splits the services into the publisher column and the reader column. A service that does both is in both. */
export function sidesOf({ routes, stores, services, bucketUses }: System): Sides {
  const users = (wanted: 'put' | 'watch') => bucketUses.filter(({ use }) => use === wanted).map((use) => use.service);
  const publishers = new Set([...routes.flatMap((route) => route.publisher ?? []), ...users('put')]);
  const readers = new Set([
    ...routes.flatMap((route) => route.reader ?? []),
    ...stores.flatMap((store) => store.consumers.flatMap((consumer) => consumer.service ?? [])),
    ...users('watch'),
  ]);
  for (const service of services) {
    if (!publishers.has(service) && !readers.has(service)) (service.isReader ? readers : publishers).add(service);
  }
  return { publishers: [...publishers], readers: [...readers] };
}

/** Returns the width of each column; 0 for one that is left out. */
export function columnWidths(
  { subjects, stores }: System,
  { publishers, readers }: Sides,
  available: number,
  purpose: Purpose,
): Record<Column['id'], number> {
  const widest = (names: string[], font: 'ui' | 'data', padding: number, min: number, share: number): number => {
    if (names.length === 0 && purpose === 'picture') return 0;
    const text = names.reduce((max, name) => Math.max(max, textWidth(name, 12, font)), 0);
    return Math.ceil(within(text + padding, min, Math.max(min, available * share)));
  };
  const nameOf = ({ name }: { name: string }): string => name;
  const isMany = subjects.length > 16;
  const isSpacious = purpose !== 'picture' && !isMany;
  const others = {
    publishers: widest(publishers.map(nameOf), 'ui', 22, 104, 0.135),
    stores: widest(
      stores.map((store) => store.label),
      'data',
      58,
      isSpacious ? available * 0.26 : 140,
      0.18,
    ),
    readers: widest(readers.map(nameOf), 'ui', 22, isSpacious ? available * 0.15 : 104, 0.135),
  };
  const drawn = Object.values(others).filter((width) => width > 0);
  const gaps = drawn.length * available * (isMany ? 0.076 : 0.064);
  const free = available - 2 * MARGIN - gaps - drawn.reduce((sum, width) => sum + width, 0);
  const wanted = widest(subjects.map(nameOf), 'data', 100, isMany ? 560 : isSpacious ? 260 : 340, 0.5);
  return { ...others, subjects: Math.floor(Math.min(wanted, free)) };
}

/** Sets the `x` of each column, so that the columns are distributed across the width. */
export function spread(columns: readonly Column[], width: number, purpose: Purpose): void {
  const shares = columns.map(({ id }, at) =>
    at === 0 ? 0 : (purpose === 'picture' ? GAP_SHARES : CANVAS_GAP_SHARES)[id],
  );
  const all = shares.reduce((sum, share) => sum + share, 0);
  const used = columns.reduce((sum, column) => sum + column.width, 0);
  const gap = Math.min(WIDEST_GAP, (width - 2 * MARGIN - used) / Math.max(all, 0.1));
  let x = (width - used - gap * all) / 2;
  for (const [at, column] of columns.entries()) {
    x += gap * (shares[at] ?? 0);
    column.x = Math.round(x);
    x += column.width;
  }
}
