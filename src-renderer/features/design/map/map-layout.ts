import type { TokenNode, TokenTree } from '#features/design/model/tree/token-tree.ts';

/**
 * A token with its position on the subject map: the range of rows that it spans, and whether it has a row of its own.
 */
export interface Placed {
  node: TokenNode;
  parent: Placed | null;
  /** The index among all shown tokens, in reading order. */
  index: number;
  /** The first of the rows that the token and its children cover. */
  firstRow: number;
  rowCount: number;
  /** Whether the token has a row of its own, because a subject ends at it or its branches are folded. */
  hasRow: boolean;
  isFolded: boolean;
  childCount: number;
}

export interface MapLayout {
  /** All tokens shown, in reading order. */
  placed: Placed[];
  /** The token to which each row belongs. */
  rows: Placed[];
  /** Returns the token at a path; `undefined` if it does not exist or is inside a folded branch. */
  at(path: string): Placed | undefined;
  /** The left edge of the column for each token depth, in CSS pixels. */
  columns: number[];
  /** The width of all columns, including the padding at both ends. */
  width: number;
}

const LETTER = 7.25;
const PADDING = 18;
const GAP = 12;
const MARGIN = 16;
const NARROWEST = 40;
/** The maximum width of a token. A longer token is cut off with an ellipsis. */
const WIDEST = 168;
const FOLD_MARK = 40;

/** The width of a token's box: its text in the data font, plus padding. */
export function tokenWidth(token: string, isFolded = false): number {
  const width = Math.min(WIDEST, Math.max(NARROWEST, Math.round(token.length * LETTER) + PADDING));
  return isFolded ? width + FOLD_MARK : width;
}

/**
 * Assigns rows to each token. A subject needs one row, and so does a folded branch. Other tokens cover the rows of
 * their children. The traversal is iterative, because a design file can nest tokens to any depth.
 */
export function layOutMap(tree: TokenTree, folded: ReadonlySet<string>): MapLayout {
  const placed: Placed[] = [];
  const rows: Placed[] = [];
  /** The placed tokens, indexed by the `order` of their nodes. */
  const byNode = Array.from<Placed | undefined>({ length: tree.nodes.length });
  const widest: number[] = [];

  let parent: Placed | null = null;
  let siblings = tree.roots;
  /** The index of the next sibling at each depth of the traversal. */
  const next = [0];
  while (next.length > 0) {
    const node = siblings[next[next.length - 1]!++];
    if (!node) {
      next.pop();
      if (!parent) break;
      parent.rowCount = rows.length - parent.firstRow;
      parent = parent.parent;
      siblings = parent?.node.children ?? tree.roots;
      continue;
    }
    const isFolded = node.children.length > 0 && folded.has(node.path);
    const at: Placed = {
      node,
      parent,
      index: placed.length,
      firstRow: rows.length,
      rowCount: 1,
      hasRow: isFolded || node.subject >= 0,
      isFolded,
      childCount: node.children.length,
    };
    placed.push(at);
    byNode[node.order] = at;
    widest[node.depth] = Math.max(widest[node.depth] ?? 0, tokenWidth(node.token.text, isFolded));
    if (at.hasRow) rows.push(at);
    if (isFolded || node.children.length === 0) continue;
    parent = at;
    siblings = node.children;
    next.push(0);
  }

  const columns: number[] = [];
  let x = MARGIN;
  for (const width of widest) {
    columns.push(x);
    x += width + GAP;
  }
  const at = (path: string) => byNode[tree.at(path)?.order ?? -1];
  return { placed, rows, at, columns, width: x + MARGIN / 2 };
}

/** Returns the tokens that cover any of the rows from `first` to `last`, in reading order. */
export function tokensInRows(layout: MapLayout, first: number, last: number): Placed[] {
  const from = layout.rows[Math.max(0, first)];
  const to = layout.rows[Math.min(layout.rows.length - 1, last)];
  if (!from || !to) return [];
  const above: Placed[] = [];
  for (let at = from.parent; at; at = at.parent) above.unshift(at);
  return [...above, ...layout.placed.slice(from.index, to.index + 1)];
}

/**
 * Returns the vertical centre of a token's box, in CSS pixels from the top of the first row. A token without its own
 * row is centred on its children's rows, but is shifted to stay in view while any of them is visible.
 */
export function middleOf(at: Placed, rowHeight: number, view: { top: number; bottom: number }): number {
  const half = rowHeight / 2;
  if (at.hasRow) return at.firstRow * rowHeight + half;
  const top = at.firstRow * rowHeight + half;
  const bottom = (at.firstRow + at.rowCount) * rowHeight - half;
  const inView = Math.min(Math.max((top + bottom) / 2, view.top + half), view.bottom - half);
  return Math.min(Math.max(inView, top), bottom);
}

/**
 * Returns the paths of the branches to fold so that the map has at most `max` rows. All branches at one depth are
 * folded. That is the greatest depth at which the map fits, or the top level if it fits at none.
 */
export function foldsThatFit(tree: TokenTree, max: number): Set<string> {
  let deepest = 0;
  for (const node of tree.nodes) deepest = Math.max(deepest, node.depth);
  for (let depth = deepest; depth > 0; depth--) if (rowsWhenFoldedAt(tree, depth) <= max) return foldsAt(tree, depth);
  return foldsAt(tree, 0);
}

function rowsWhenFoldedAt(tree: TokenTree, depth: number): number {
  let count = 0;
  for (const node of tree.nodes) {
    if (node.depth > depth) continue;
    if (node.subject >= 0 || (node.depth === depth && node.children.length > 0)) count++;
  }
  return count;
}

function foldsAt(tree: TokenTree, depth: number): Set<string> {
  const folds = new Set<string>();
  for (const node of tree.nodes) {
    if (node.depth === depth && node.children.length > 0) folds.add(node.path);
  }
  return folds;
}
