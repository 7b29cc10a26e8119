import { scaleLinear } from 'd3-scale';
import type { Band, ExperimentRun, Mark, Sample } from '#broker/experiment/model/experiment.ts';
import { areaPath, linePath } from '#renderer/ui/chart-lines.ts';
import { length } from '#renderer/ui/times.ts';
import {
  axisLength,
  decadeLabel,
  decades,
  latencyScale,
  logY,
  rateLabel,
  rateTop,
  timeLabel,
  timeTicks,
} from './scales.ts';

/** The fields of a run that the charts draw. */
export type ChartedRun = Pick<ExperimentRun, 'samples' | 'bands' | 'marks' | 'lengthMs' | 'at'>;

/** Scales that several charts share, so that runs side by side can be compared by eye. */
export interface ChartScales {
  /** Length of the time axis in milliseconds. */
  axisMs: number;
  latency: ReturnType<typeof latencyScale>;
  /** The top of the ack rate axis, in messages per second. */
  rate: number;
}

export interface ChartSize {
  width: number;
  latencyHeight: number;
  rateHeight: number;
}

export interface Tick {
  at: number;
  label: string;
}

/** A shaded period on the chart, such as a fault, with its ends in pixels. `row` is the row of its label. */
export interface PlacedBand {
  key: string;
  kind: Band['kind'];
  left: number;
  width: number;
  row: number;
  label: string;
  /** Position of the text: inside the band if it fits, otherwise after or before it. */
  labelAt: 'inside' | 'after' | 'before';
  isOpen: boolean;
  isProved: boolean;
}

export interface PlacedMark {
  key: string;
  x: number;
  kind: Mark['kind'];
  title: string;
  /**
   * The position of the mark's label; `null` if there is no space for the label. A mark without a label is still named
   * in the chart's text summary.
   */
  label: { row: number; isBefore: boolean } | null;
}

export interface ChartView {
  time: Tick[];
  latency: { grid: Tick[]; p50: string; p99: string };
  rate: { grid: Tick[]; line: string; area: string };
  faults: PlacedBand[];
  /** How many rows the labels of faults take. */
  faultRows: number;
  leaderless: PlacedBand[];
  marks: PlacedMark[];
  /** The position and label of the "now" marker on the time axis; `null` once the run has ended. */
  now: { x: number; label: string } | null;
}

/**
 * The spacing around the plots in pixels: for the axis labels, the gap between the two plots, and one row of fault
 * labels.
 */
export const AXIS = { left: 54, right: 12, foot: 22, gap: 46, row: 19 };

/** The maximum number of label rows above the chart. Further faults share the last row. */
const MAX_ROWS = 3;
const LABEL_SPACE = 150;
const MARK_ROWS = [0, 1, 2, 3, 4];

export function scalesOf(runs: readonly ChartedRun[]): ChartScales {
  const samples = runs.flatMap((run) => run.samples);
  return {
    axisMs: axisLength(Math.max(...runs.map((run) => run.lengthMs), 0)),
    latency: latencyScale(samples.flatMap((s) => [s.p50Ms, s.p99Ms]).filter((ms) => ms !== null)),
    rate: rateTop(samples.map((s) => s.ackedPerSecond)),
  };
}

export function chartView(run: ChartedRun, scales: ChartScales, size: ChartSize): ChartView {
  const x = scaleLinear([0, scales.axisMs], [0, size.width]);
  const line = (value: (sample: Sample) => number | null, y: (value: number) => number) =>
    run.samples.map((sample) => {
      const found = value(sample);
      return { x: x(sample.at), y: found === null ? null : y(found) };
    });
  const latencyY = logY(scales.latency, size.latencyHeight);
  const rateY = scaleLinear([0, scales.rate], [size.rateHeight, 0]);
  const rate = line((s) => s.ackedPerSecond, rateY);
  const faults = inRows(
    run.bands.flatMap((band, i) => (band.kind === 'fault' ? [placeBand(band, i, run, x, size.width)] : [])),
  );
  return {
    time: timeTicks(scales.axisMs).map((ms) => ({ at: x(ms), label: timeLabel(ms) })),
    latency: {
      grid: decades(scales.latency).map((ms) => ({ at: latencyY(ms), label: decadeLabel(ms) })),
      p50: linePath(line((s) => s.p50Ms, latencyY)),
      p99: linePath(line((s) => s.p99Ms, latencyY)),
    },
    rate: {
      grid: [0, scales.rate / 2, scales.rate].map((item) => ({ at: rateY(item), label: rateLabel(item) })),
      line: linePath(rate),
      area: areaPath(rate, size.rateHeight),
    },
    faults,
    faultRows: faults.reduce((max, band) => Math.max(max, band.row + 1), 0),
    leaderless: run.bands.flatMap((band, i) =>
      band.kind === 'no-leader' ? [placeBand(band, i, run, x, size.width)] : [],
    ),
    marks: placeMarks(run.marks, x, size.width),
    now: run.at === 'ended' ? null : { x: x(run.lengthMs), label: `${(run.lengthMs / 1_000).toFixed(1)} s` },
  };
}

/** Returns how long a shaded period, such as a fault, lasted, or has lasted until now. */
export function bandLength(band: Band, lengthMs: number): number {
  return Math.max(0, (band.until ?? lengthMs) - band.from);
}

function placeBand(band: Band, index: number, run: ChartedRun, x: (ms: number) => number, width: number): PlacedBand {
  const left = x(band.from);
  const end = Math.min(width, x(band.until ?? run.lengthMs));
  const isProved = band.proof === 'proved' || band.proof === null;
  const lasted = length(bandLength(band, run.lengthMs));
  const unproved = band.proof === 'pending' ? ', not proved yet' : ', not proved';
  const label = `${band.title}, ${lasted}${isProved ? '' : unproved}`;
  const isAfter = end + widthOf(label) <= width;
  return {
    key: `${band.kind} ${index}`,
    kind: band.kind,
    left,
    width: Math.max(2, end - left),
    row: 0,
    label,
    labelAt: end - left >= widthOf(label) ? 'inside' : isAfter ? 'after' : left >= widthOf(label) ? 'before' : 'inside',
    isOpen: band.until === null,
    isProved,
  };
}

/** Assigns each shaded period to the first row in which its label does not overlap an earlier one. */
function inRows(bands: readonly PlacedBand[]): PlacedBand[] {
  const ends: number[] = [];
  return bands
    .toSorted((a, b) => reachOf(a).from - reachOf(b).from)
    .map((band) => {
      const { from, to } = reachOf(band);
      const free = ends.findIndex((end) => end <= from);
      const row = free >= 0 ? free : Math.min(ends.length, MAX_ROWS - 1);
      ends[row] = Math.max(to, ends[row] ?? 0);
      return { ...band, row };
    });
}

/** Returns the horizontal extent of a shaded period, including its label. */
function reachOf({ left, width, label, labelAt }: PlacedBand): { from: number; to: number } {
  return {
    from: left - (labelAt === 'before' ? widthOf(label) : 0),
    to: left + width + (labelAt === 'after' ? widthOf(label) : 0),
  };
}

/** The estimated width of a label in pixels, rounded up. */
function widthOf(label: string): number {
  return label.length * 6 + 14;
}

/**
 * Places the vertical lines (marks) for events, and their labels. The label of an election or a lost quorum goes beside
 * its line, in the first row with space. Client events are labelled only where the first row has space left. The
 * stream's first election, before the run, is left out.
 */
function placeMarks(marks: readonly Mark[], x: (ms: number) => number, width: number): PlacedMark[] {
  const placed = marks
    .filter((mark) => mark.kind !== 'elected' || mark.at > 0)
    .map(({ kind, at, title }, i): PlacedMark => ({ key: `${kind} ${i}`, x: x(at), kind, title, label: null }));
  const lines = placed.filter((mark) => !isOfClient(mark));
  const taken: { row: number; from: number; to: number }[] = [];
  for (const mark of [...lines, ...placed.filter(isOfClient)]) {
    const reach = Math.min(LABEL_SPACE, widthOf(mark.title) + 12);
    const isCrossed = (from: number) => lines.some(({ x: at }) => at !== mark.x && at >= from && at <= from + reach);
    // Put the label before its line if it would overflow the chart, or if it would reach the next line and seem to
    // belong to that one.
    const isBefore = mark.x + reach > width || (isCrossed(mark.x) && mark.x >= reach && !isCrossed(mark.x - reach));
    const from = isBefore ? mark.x - reach : mark.x;
    const isFree = (row: number) => taken.every((at) => at.row !== row || at.to <= from || at.from >= from + reach);
    const row = (isOfClient(mark) ? [0] : MARK_ROWS).find(isFree);
    if (row === undefined) continue;
    taken.push({ row, from, to: from + reach });
    mark.label = { row, isBefore };
  }
  return placed;
}

function isOfClient({ kind }: Pick<Mark, 'kind'>): boolean {
  return kind === 'client';
}
