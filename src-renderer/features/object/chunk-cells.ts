/** The maximum number of cells that a user can distinguish in the inspector. */
const MAX_CELLS = 1_000;

/**
 * Returns the cells that picture an object's chunks, `true` where the chunks are stored. With more than `MAX_CELLS`
 * chunks, each cell represents `perCell` of them.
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
