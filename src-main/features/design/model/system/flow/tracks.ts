/** The vertical part of one or more lines in the gap between two columns. */
export interface Riser {
  /** The heights at which lines come from the left, and at which they go on. */
  from: number[];
  to: number[];
  /** Its place in the gap, from the left. */
  track: number;
}

/** Two risers on one track keep this distance. */
const CLEARANCE = 10;

/** Gives each riser of a gap a track, so that few lines cross and none overlap. Returns the number of tracks. */
export function assignTracks(all: readonly Riser[]): number {
  const spans = all
    .map((riser) => {
      const heights = [...riser.from, ...riser.to];
      const [start = 0, end = 0] = [riser.from[0], riser.to[0]];
      return { riser, top: Math.min(...heights), bottom: Math.max(...heights), start, isDown: end >= start };
    })
    .filter(({ top, bottom }) => top < bottom)
    // Of two lines that go the same way, the one that begins further along must turn first.
    .toSorted((a, b) => Number(a.isDown) - Number(b.isDown) || (a.isDown ? b.start - a.start : a.start - b.start));

  const placed: typeof spans = [];
  const open = new Set(spans);
  while (open.size > 0) {
    // A line must leave a height before another one turns into it.
    const isFree = ({ riser }: (typeof spans)[number]): boolean =>
      ![...open].some(
        (other) => other.riser !== riser && other.riser.from.some((y) => riser.to.some((own) => Math.abs(own - y) < 4)),
      );
    const [first] = open;
    const next = (open.size < 40 ? [...open].find(isFree) : first) ?? first;
    if (next === undefined) break;
    const before = placed.filter(({ top, bottom }) => top < next.bottom + CLEARANCE && bottom > next.top - CLEARANCE);
    next.riser.track = Math.max(-1, ...before.map(({ riser }) => riser.track)) + 1;
    placed.push(next);
    open.delete(next);
  }
  return Math.max(0, ...placed.map(({ riser }) => riser.track + 1));
}
