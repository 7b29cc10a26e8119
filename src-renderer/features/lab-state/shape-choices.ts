import { LAB_SIZES, NAMED_SHAPES, sitesOf, type PlainShape } from '#broker/cluster/lab/model/lab-shape.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { counted } from '#renderer/ui/figures.ts';

/**
 * A lab topology, such as three nodes or two regions, that the user can choose in the window and by name on the command
 * line.
 */
export interface ShapeChoice {
  name: string;
  /** The name shown in the window, such as "3 nodes" or "two regions". */
  label: string;
  shape: PlainShape;
}

export const SHAPES: readonly ShapeChoice[] = [
  ...LAB_SIZES.map((size) => ({ name: String(size), label: counted(size, 'node'), shape: size })),
  { name: 'regions', label: 'two regions', shape: NAMED_SHAPES.regions },
  { name: 'edge', label: 'a centre and an edge', shape: NAMED_SHAPES.edge },
];

/**
 * Returns the entry of `SHAPES` that matches the lab's current topology. Returns `null` if none matches, as can happen
 * with a custom topology from a file, or after nodes were added or removed.
 */
export function shapeNow(lab: LabSnapshot | null | undefined): ShapeChoice | null {
  const sites = lab?.sites;
  if (!sites) {
    const isNumbered = lab?.nodes.every(({ name }, i) => name === `n${i + 1}`);
    return (isNumbered && SHAPES.find(({ shape }) => shape === lab?.nodes.length)) || null;
  }
  return SHAPES.find(({ shape }) => JSON.stringify(sitesOf(shape)) === JSON.stringify(sites)) ?? null;
}
