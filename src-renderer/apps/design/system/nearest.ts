import type { Box } from '#domain/design/system/picture.ts';

/** The closest box in this direction, or `from` if there is none. */
export function nearest<T extends Box>(boxes: readonly T[], from: T, right: number, down: number): T {
  let best = from;
  let least = Infinity;
  for (const box of boxes) {
    const along = right * (box.x - from.x) + down * (box.y - from.y);
    const aside = down === 0 ? Math.abs(box.y - from.y) : Math.abs(box.x - from.x);
    if (along > 2 && along + aside * 2 < least) [best, least] = [box, along + aside * 2];
  }
  return best;
}
