import { growthOf, Recent, type BacklogSample } from '#features/design/model/flow/backlog.ts';
import type { LineLedger } from '../ledger/line-ledger.ts';
import type { Stage } from '../times.ts';
import { rounded, SpreadMeter } from './spread-meter.ts';

interface Sample extends BacklogSample {
  handled: number;
  finished: number;
  busyMs: number;
}

type Trend = Pick<Stage, 'backlog' | 'arrivingPerSecond' | 'handledPerSecond' | 'growthPerSecond' | 'drainMs'>;

/** Measures the times and the backlog of one line. */
export class StageMeter {
  readonly waits = new SpreadMeter();
  readonly works = new SpreadMeter();
  /** How many messages the instances work on now. */
  inWork = 0;
  /** The time that the instances have spent on attempts, and how many messages they have finished with. */
  busyMs = 0;
  finished = 0;
  trend: Trend = { backlog: 0, arrivingPerSecond: 0, handledPerSecond: 0, growthPerSecond: 0, drainMs: null };
  /** How many messages must be worked on at once to keep up; `null` until one is finished. */
  load: number | null = null;
  readonly #recent = new Recent<Sample>();

  /** Updates `trend` and `load`. */
  sample(line: LineLedger, at: number): void {
    const { busyMs, finished } = this;
    const backlog = Math.max(0, line.waiting.size - this.inWork);
    const now = { at, backlog, arrived: line.sent, handled: line.handled.size, finished, busyMs };
    const before = this.#recent.add(now);
    const rateOf = (figure: keyof Sample): number =>
      ((now[figure] - before[figure]) * 1_000) / Math.max(250, at - before.at);
    const [arriving, handled, growth] = [rateOf('arrived'), rateOf('handled'), growthOf(before, now)];
    const falling = growth < 0 ? -growth : handled;
    this.trend = {
      backlog,
      arrivingPerSecond: rounded(arriving),
      handledPerSecond: rounded(handled),
      growthPerSecond: rounded(growth),
      drainMs: falling > 0 ? Math.round((backlog * 1_000) / falling) : null,
    };
    const eachMs = finished > before.finished ? rateOf('busyMs') / rateOf('finished') : busyMs / finished;
    this.load = arriving === 0 ? 0 : finished === 0 ? null : (arriving * eachMs) / 1_000;
  }
}
