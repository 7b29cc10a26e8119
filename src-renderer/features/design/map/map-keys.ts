import type { MapLayout, Placed } from './map-layout.ts';

/** The effect of a navigation key on the map. */
export type MapMove = { to: Placed } | { fold: Placed } | { unfold: Placed };

/**
 * Returns the effect of a navigation key on the token `at`; `null` for none. Right unfolds it or goes to its first
 * child. Left goes to its parent, or folds a top-level token. Up and Down stay in the column if possible.
 */
export function moveOnMap(layout: MapLayout, at: Placed, key: string, pageRows = 10): MapMove | null {
  switch (key) {
    case 'ArrowRight': {
      if (at.isFolded) return { unfold: at };
      const next = layout.placed[at.index + 1];
      return next && next.parent === at ? { to: next } : null;
    }
    case 'ArrowLeft':
      return at.parent ? { to: at.parent } : at.childCount > 0 && !at.isFolded ? { fold: at } : null;
    case 'ArrowDown':
    case 'ArrowUp': {
      const to = besides(layout, at, key === 'ArrowDown' ? 1 : -1);
      return to ? { to } : null;
    }
    case 'PageDown':
    case 'PageUp': {
      const row = at.firstRow + (key === 'PageDown' ? pageRows : -pageRows);
      const to = layout.rows[Math.min(layout.rows.length - 1, Math.max(0, row))];
      return to && to !== at ? { to } : null;
    }
    case 'Home':
    case 'End': {
      const to = key === 'Home' ? layout.placed[0] : layout.rows.at(-1);
      return to && to !== at ? { to } : null;
    }
    default:
      return null;
  }
}

/**
 * Finds the token above or below `at`. If `at` has its own row, returns the token of the adjacent row. Otherwise
 * returns the nearest token of the same depth or, if there is none, of a smaller depth.
 */
function besides(layout: MapLayout, at: Placed, step: 1 | -1): Placed | null {
  if (at.hasRow) return layout.rows[at.firstRow + step] ?? null;
  for (let i = at.index + step; i >= 0 && i < layout.placed.length; i += step) {
    const other = layout.placed[i]!;
    if (other.node.depth === at.node.depth) return other;
  }
  // There is no other token of this depth, so take the nearest token with a smaller depth that is not an ancestor.
  for (let i = at.index + step; i >= 0 && i < layout.placed.length; i += step) {
    const other = layout.placed[i]!;
    if (other.node.depth < at.node.depth && !isAbove(other, at)) return other;
  }
  return null;
}

function isAbove(other: Placed, at: Placed): boolean {
  for (let above = at.parent; above; above = above.parent) if (above === other) return true;
  return false;
}
