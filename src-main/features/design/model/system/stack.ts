import { within } from './drawing.ts';

export interface Stacked {
  y: number;
  height: number;
}

/**
 * Sets the `y` of each box, so that the boxes form a column in their order, each as near to its preferred centre as the
 * others allow. Boxes that would overlap move as one block, to the weighted mean of their preferred positions (the
 * "pool adjacent violators" algorithm).
 *
 * @param wishOf returns the preferred centre of a box, and the weight of the box in that mean
 */
export function stack<T extends Stacked>(
  boxes: readonly T[],
  wishOf: (box: T, at: number) => [middle: number, weight: number],
  { top, bottom, gap }: { top: number; bottom: number; gap: number },
): void {
  const blocks: { first: number; sum: number; weight: number }[] = [];
  const offsets: number[] = [];
  let used = 0;
  for (const [at, box] of boxes.entries()) {
    const [middle, weight] = wishOf(box, at);
    offsets.push(used);
    let block = { first: at, sum: (middle - box.height / 2 - used) * weight, weight };
    for (let last = blocks.at(-1); last && last.sum / last.weight > block.sum / block.weight; last = blocks.at(-1)) {
      block = { first: last.first, sum: last.sum + block.sum, weight: last.weight + block.weight };
      blocks.pop();
    }
    blocks.push(block);
    used += box.height + gap;
  }
  for (const [i, { first, sum, weight }] of blocks.entries()) {
    const start = within(sum / weight, top, bottom - (used - gap));
    for (let at = first; at < (blocks[i + 1]?.first ?? boxes.length); at += 1) {
      (boxes[at] as T).y = Math.round(start + (offsets[at] ?? 0));
    }
  }
}

/** The total height of a column of boxes, with `gap` between them. */
export function heightOf(boxes: readonly Stacked[], gap: number): number {
  return boxes.reduce((sum, box) => sum + box.height + gap, -gap);
}
