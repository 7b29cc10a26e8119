/**
 * Returns the cases that one very long test, or a long browser spec, runs now. CI has no time for all, so it runs
 * `count` of them, and the next ones when the file's turn comes again. Every other run gets all cases.
 */
export function inRotation<T>(cases: readonly T[], count: number): T[] {
  const round = process.env['JETLAB_TEST_ROUND'];
  if (!round) return [...cases];
  const first = (Number(round) % Math.ceil(cases.length / count)) * count;
  return cases.slice(first, first + count);
}
