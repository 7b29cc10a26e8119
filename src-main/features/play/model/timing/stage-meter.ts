import { growthOf, Recent, type BacklogSample } from '#features/design/model/flow/backlog.ts';
import type { LineLedger } from '../ledger/line-ledger.ts';
import type { Stage } from '../times.ts';
import { rounded, SpreadMeter } from './spread-meter.ts';

interface Sample extends BacklogSample {
  handled: number;
  finished: number;
  /** Without the time in which its requests have waited for a replier. */
  busyMs: number;
}

type Trend = Pick<Stage, 'backlog' | 'arrivingPerSecond' | 'handledPerSecond' | 'growthPerSecond' | 'drainMs'>;

/** Measures the times and the backlog of one line. */
export class StageMeter {
  readonly waits = new SpreadMeter();
  readonly works = new SpreadMeter();
  /** All that its messages have passed before; see `Origin`. */
  readonly passed = new Set<string>();
  /** How many messages the instances work on now. */
  inWork = 0;
  /** The time that the instances have spent on attempts, and how many messages they have finished with. */
  busyMs = 0;
  finished = 0;
  trend: Trend = { backlog: 0, arrivingPerSecond: 0, handledPerSecond: 0, growthPerSecond: 0, drainMs: null };
  #recent = new Recent<Sample>();
  /** The first sample under the present rates and knobs. */
  #first: Sample | undefined;
  #queuedMs = 0;
  #ownLoad: number | null = null;
  readonly #callers = new Set<StageMeter>();

  /** How many messages must be worked on at once to keep up; `null` until one is finished. */
  get load(): number | null {
    // Callers that wait for it fall behind, and send fewer requests than they would need to.
    const demands = [...this.#callers].map(({ trend: { growthPerSecond, arrivingPerSecond, handledPerSecond } }) =>
      growthPerSecond > 0 && handledPerSecond > 0 ? arrivingPerSecond / handledPerSecond : 1,
    );
    return this.#ownLoad && this.#ownLoad * Math.max(1, ...demands);
  }

  /** Records how long a request of this stage has waited at its replier. More callers would not shorten that. */
  waitedFor(replier: StageMeter, ms: number): void {
    this.#queuedMs += ms;
    replier.#callers.add(this);
  }

  restart(isNewLoad: boolean): void {
    this.#recent = new Recent();
    if (isNewLoad) this.#first = undefined;
  }

  /** Updates `trend` and `load`. */
  sample(line: LineLedger, at: number): void {
    const [busyMs, finished] = [this.busyMs - this.#queuedMs, this.finished];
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
    const first = (this.#first ??= now);
    // A stage before it that catches up sends more than usual for a while.
    const usual = Math.min(arriving, ((now.arrived - first.arrived) * 1_000) / Math.max(250, at - first.at));
    this.#ownLoad = arriving === 0 ? 0 : finished === 0 ? null : (usual * Math.max(0, eachMs)) / 1_000;
  }
}
