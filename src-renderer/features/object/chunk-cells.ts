/**
 * The maximum number of cells in the drawing of an object's chunks. More would be too small to tell apart in the
 * inspector.
 */
const MAX_CELLS = 1_000;

/**
 * Returns the cells for the drawing of an object's chunks. A cell is `true` if its chunks are stored. With more than
 * `MAX_CELLS` chunks, each cell stands for `perCell` chunks.
 */
export function cellsOf(stored: number, chunks: number): { cells: boolean[]; perCell: number } {
  const total = Math.max(stored, chunks);
  const perCell = Math.max(1, Math.ceil(total / MAX_CELLS));
  const cells = Array.from(
    { length: Math.ceil(total / perCell) },
    (_, i) => (i + 1) * perCell <= stored || stored === total,
  );
  return { cells, perCell };
}
