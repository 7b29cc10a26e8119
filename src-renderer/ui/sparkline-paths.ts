export interface PathPoint {
  x: number;
  /** `null` where nothing was measured: the line breaks there. */
  y: number | null;
}

/** A line and the area under it, as SVG path data. */
export interface SparklinePaths {
  line: string;
  area: string;
}

/**
 * Returns the SVG paths of a sparkline, a small chart without axes. Unlike `chart-lines.ts`, this does not use d3,
 * because the app's first screen has sparklines and should not have to wait for d3 to load.
 */
export function sparklinePaths(points: readonly PathPoint[], baseline: number): SparklinePaths {
  const runs: [x: number, y: number][][] = [[]];
  for (const { x, y } of points) {
    if (y === null) runs.push([]);
    else runs.at(-1)?.push([round(x), round(y)]);
  }
  const drawn = runs
    .filter((run) => run.length > 0)
    .map((run) => ({ run, through: run.map(([x, y]) => `${x} ${y}`).join(' L') }));
  return {
    line: drawn.map(({ run, through }) => (run.length === 1 ? `M${through} h0.01` : `M${through}`)).join(' '),
    area: drawn
      .map(({ run, through }) => `M${run[0]?.[0]} ${baseline} L${through} L${run.at(-1)?.[0]} ${baseline} Z`)
      .join(' '),
  };
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
