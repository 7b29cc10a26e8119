import type { Box, TopologyGeometry } from '../topology/boxes.ts';

const LABEL = { width: 110, height: 24 };

interface NamedBox extends Box {
  name: string;
}

/** Every part of the topology view that must not overlap another. */
export function boxesOf(geometry: TopologyGeometry): NamedBox[] {
  const labels = geometry.links.map((l) => ({
    name: `label ${l.id}`,
    x: l.label.x - LABEL.width / 2,
    y: l.label.y - LABEL.height / 2,
    ...LABEL,
  }));
  const cards = geometry.cards.map((c) => ({ ...c, name: c.node }));
  const { raft, load, callout, progress } = geometry;
  const rest = Object.entries({ raft, load, callout, progress }).map(([name, box]) => ({ ...box, name }));
  return [...cards, ...labels, ...rest];
}
