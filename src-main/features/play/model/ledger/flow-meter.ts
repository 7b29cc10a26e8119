import type { ElementId } from '#features/design/model/system/system.ts';
import type { PlayStatus } from '../status.ts';

/** The approximate length of the time window over which rates are averaged. */
const WINDOW_MS = 2_000;

/** Counts events, and gives their rate. */
export class Counter {
  total = 0;
  readonly #samples: { at: number; total: number }[];

  constructor(now: number) {
    this.#samples = [{ at: now, total: 0 }];
  }

  /** Takes a sample, and returns the events per second. */
  perSecond(now: number): number {
    const samples = this.#samples;
    while ((samples[1]?.at ?? now) <= now - WINDOW_MS) samples.shift();
    const { at = now, total = 0 } = samples[0] ?? {};
    samples.push({ at: now, total: this.total });
    const rate = ((this.total - total) * 1_000) / Math.max(now - at, 250);
    return rate >= 10 ? Math.round(rate) : Math.round(rate * 10) / 10;
  }
}

/** Counts the messages on each line of the canvas. */
export class FlowMeter {
  readonly #counters = new Map<ElementId, Map<ElementId, Counter>>();

  /** Returns the counter of a line, and creates it on first use. From then on, `read` includes the line. */
  counter(from: ElementId, to: ElementId, now: number): Counter {
    let targets = this.#counters.get(from);
    if (targets === undefined) this.#counters.set(from, (targets = new Map()));
    let counter = targets.get(to);
    if (counter === undefined) targets.set(to, (counter = new Counter(now)));
    return counter;
  }

  /** Returns the messages per second on each line for which `isMeasured` returns true. */
  read(now: number, isMeasured: (from: ElementId, to: ElementId) => boolean): PlayStatus['flows'] {
    const flows: PlayStatus['flows'] = {};
    for (const [from, targets] of this.#counters) {
      for (const [to, counter] of targets) {
        const perSecond = counter.perSecond(now);
        if (isMeasured(from, to)) (flows[from] ??= {})[to] = perSecond;
      }
    }
    return flows;
  }
}
