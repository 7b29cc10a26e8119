import dagre from '@dagrejs/dagre';

/** A box in a column, or a line that crosses the column, each by its index in what was given. */
export type Ranked = { node: number } | { edge: number };

let last: { key: string; columns: Ranked[][] } | null = null;

/**
 * Sorts the nodes of a graph into columns, causes before effects, in an order with few crossing lines. A line that
 * closes a loop leads to an earlier column, and crosses none. Most edits leave the graph as it is, so the last result
 * is kept.
 */
export function rankedColumns(nodes: number, edges: readonly (readonly [from: number, to: number])[]): Ranked[][] {
  const key = `${nodes} ${edges.join(' ')}`;
  if (last?.key !== key) last = { key, columns: rank(nodes, edges) };
  return last.columns;
}

function rank(nodes: number, edges: readonly (readonly [number, number])[]): Ranked[][] {
  const graph = new dagre.graphlib.Graph();
  graph.setGraph({ rankdir: 'LR', ranker: edges.length > 150 ? 'tight-tree' : 'network-simplex' });
  const all = Array.from({ length: nodes }, (_, node) => node);
  // dagre breaks a loop where its search meets a node again, and searches in the order of the nodes.
  const effects = new Set(edges.flatMap(([from, to]) => (from === to ? [] : to)));
  for (const node of all.toSorted((a, b) => Number(effects.has(a)) - Number(effects.has(b))))
    graph.setNode(`n${node}`, { width: 2, height: 2 });
  for (const [from, to] of edges) if (from !== to) graph.setEdge(`n${from}`, `n${to}`, {});
  dagre.layout(graph);

  const placeOf = (node: number): { x: number; y: number } => graph.node(`n${node}`);
  const columns = new Map<number, { y: number; ranked: Ranked }[]>(all.map((node) => [placeOf(node).x, []]));
  for (const node of all) columns.get(placeOf(node).x)?.push({ y: placeOf(node).y, ranked: { node } });
  for (const [edge, [from, to]] of edges.entries()) {
    if (placeOf(from).x >= placeOf(to).x) continue;
    const { points }: { points: { x: number; y: number }[] } = graph.edge(`n${from}`, `n${to}`);
    for (const { x, y } of points.slice(1, -1)) columns.get(x)?.push({ y, ranked: { edge } });
  }
  return [...columns]
    .toSorted(([a], [b]) => a - b)
    .map(([, own]) => own.toSorted((a, b) => a.y - b.y).map(({ ranked }) => ranked));
}
