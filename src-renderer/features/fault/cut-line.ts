import type { FaultRecipe } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';

interface Point {
  x: number;
  y: number;
}

interface Line {
  from: Point;
  to: Point;
}

interface Ends {
  id: string;
  from: NodeName;
  to: NodeName;
}

/** Returns the links that the user's drawn line crosses. */
export function crossedLinks<L extends Line>(drawn: Line, lines: readonly L[]): L[] {
  return lines.filter((line) => crosses(drawn, line));
}

/** The faults that result from a line which the user has drawn across links, with a description. */
export interface Cut {
  /** A description of the cut, such as "Isolates n3". */
  words: string;
  recipes: FaultRecipe[];
}

/**
 * Returns the faults for the links that the user's line crosses: one network partition if cutting these links separates
 * the nodes into groups, else one cut for each link. `null` if the line crosses no link.
 *
 * @param joins the connections between sites, in a lab with several sites. In such a lab only the crossed links are
 * cut, because a partition would also separate the nodes from the other sites.
 */
export function cutOf(
  crossed: readonly string[],
  links: readonly Ends[],
  nodes: readonly NodeName[],
  joins: readonly Ends[] = [],
): Cut | null {
  const cut = links.filter((link) => crossed.includes(link.id));
  const apart = joins.filter((join) => crossed.includes(join.id));
  if (cut.length + apart.length === 0) return null;
  if (joins.length > 0) return cutEach(cut, apart);
  const parts = partsWithout(crossed, links, nodes);
  const between = links.filter((link) => partOf(parts, link.from) !== partOf(parts, link.to));
  if (parts.length > 1 && between.length === cut.length) {
    const lone = parts.filter((part) => part.length === 1).flat();
    const words =
      parts.length === 2 && lone.length > 0 && nodes.length > 2
        ? `Isolates ${lone[0]}`
        : `Splits ${parts.map((part) => part.join(' ')).join(' | ')}`;
    return { words, recipes: [splitOf(parts.toSorted((a, b) => a.length - b.length))] };
  }
  return cutEach(cut, []);
}

function cutEach(links: readonly Ends[], joins: readonly Ends[]): Cut {
  const names = [...links, ...joins].map(({ from, to }) => `${from}–${to}`);
  return {
    words: `Cuts ${names.join(' and ')}`,
    recipes: [
      ...links.map(({ from, to }) => ({ kind: 'link.cut', link: { from: by(from), to: by(to) } }) as const),
      ...joins.map(({ from }) => ({ kind: 'link.cut', link: { site: from } }) as const),
    ],
  };
}

/**
 * Returns the fault that partitions the nodes into these groups, which must be sorted by size, largest last. The last
 * group is omitted if it has several nodes, because the host puts all unlisted nodes into one more group.
 */
export function splitOf(parts: readonly (readonly NodeName[])[]): FaultRecipe {
  const named = parts.length > 1 && (parts.at(-1)?.length ?? 0) > 1 ? parts.slice(0, -1) : parts;
  return { kind: 'split', groups: named.map((part) => part.map(by)), how: 'cut' };
}

function by(node: NodeName) {
  return { by: 'node', node } as const;
}

function partsWithout(crossed: readonly string[], links: readonly Ends[], nodes: readonly NodeName[]): NodeName[][] {
  const left = links.filter((link) => !crossed.includes(link.id));
  const parts: NodeName[][] = [];
  for (const node of nodes) {
    const joined = parts.filter((part) => left.some((link) => joins(link, node, part)));
    for (const part of joined) parts.splice(parts.indexOf(part), 1);
    parts.push([...joined.flat(), node].toSorted());
  }
  return parts;
}

function joins(link: Ends, node: NodeName, part: readonly NodeName[]): boolean {
  return (link.from === node && part.includes(link.to)) || (link.to === node && part.includes(link.from));
}

function partOf(parts: readonly NodeName[][], node: NodeName): number {
  return parts.findIndex((part) => part.includes(node));
}

/** Two lines cross when each has its ends on different sides of the other. */
function crosses(a: Line, b: Line): boolean {
  return side(a, b.from) !== side(a, b.to) && side(b, a.from) !== side(b, a.to);
}

function side({ from, to }: Line, p: Point): boolean {
  return (to.x - from.x) * (p.y - from.y) - (to.y - from.y) * (p.x - from.x) > 0;
}
