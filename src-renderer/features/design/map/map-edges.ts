import { middleOf, tokenWidth, type MapLayout, type Placed } from './map-layout.ts';

/** One line of the subject tree, between a token and its children. `path` is its SVG path. */
export interface Branch {
  key: string;
  path: string;
  /** Whether the line leads to the selected token. */
  isOn: boolean;
}

interface Drawn {
  layout: MapLayout;
  /** The tokens in view, in reading order. */
  shown: readonly Placed[];
  rowHeight: number;
  view: { top: number; bottom: number };
  /** The paths of the selected token and of its ancestors. */
  on: ReadonlySet<string>;
}

const TRUNK = 10;

/**
 * Returns the lines of the subject tree between the visible tokens. A line to a token that is scrolled out of view ends
 * at the edge of the view.
 */
export function branchesInView({ layout, shown, rowHeight, view, on }: Drawn): Branch[] {
  const plain: Branch[] = [];
  const lit: Branch[] = [];
  const trunks = new Map<Placed, { from: number; to: number }>();
  for (const at of shown) {
    const { parent } = at;
    if (!parent) continue;
    const y = middleOf(at, rowHeight, view);
    const start = middleOf(parent, rowHeight, view);
    const right = rightOf(layout, parent);
    const left = columnOf(layout, at);
    const trunk = left - TRUNK;
    if (on.has(at.node.path)) {
      lit.push({ key: at.node.path, path: `M${right} ${start}H${trunk}V${y}H${left}`, isOn: true });
    } else {
      plain.push({ key: at.node.path, path: `M${trunk} ${y}H${left}`, isOn: false });
    }
    const known = trunks.get(parent) ?? { from: start, to: start };
    trunks.set(parent, { from: Math.min(known.from, y), to: Math.max(known.to, y) });
  }
  for (const [parent, { from, to }] of trunks) {
    const trunk = (layout.columns[parent.node.depth + 1] ?? 0) - TRUNK;
    const start = middleOf(parent, rowHeight, view);
    const { children } = parent.node;
    const firstChild = layout.at(children[0]?.path ?? '');
    const lastChild = layout.at(children.at(-1)?.path ?? '');
    const goesUp = firstChild && (firstChild.firstRow + firstChild.rowCount) * rowHeight <= view.top;
    const goesDown = lastChild && lastChild.firstRow * rowHeight >= view.bottom;
    const top = goesUp && !parent.hasRow ? Math.min(from, view.top) : from;
    const bottom = goesDown ? Math.max(to, view.bottom) : to;
    plain.push({
      key: `${parent.node.path}.`,
      path: `M${rightOf(layout, parent)} ${start}H${trunk}M${trunk} ${top}V${bottom}`,
      isOn: false,
    });
  }
  return [...plain, ...lit];
}

function columnOf(layout: MapLayout, at: Placed): number {
  return layout.columns[at.node.depth] ?? 0;
}

function rightOf(layout: MapLayout, at: Placed): number {
  return columnOf(layout, at) + tokenWidth(at.node.token.text, at.isFolded);
}
