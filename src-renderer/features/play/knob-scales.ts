import { KnobPatch, Knobs } from '#features/play/model/status.ts';
import type { SliderScale } from '#renderer/ui/slider-scale.ts';

export const instancesScale = withStops([1, 2, 3, 4, 6, 8, 12, 16], {
  neutral: 1,
  format: String,
  parse: (text) => Knobs.shape.instances.safeParse(numberIn(text, '')).data ?? null,
});

export const concurrencyScale = withStops([1, 2, 4, 8, 16, 32, 64, 128, 256, 1_000], {
  neutral: 1,
  format: String,
  parse: (text) => Knobs.shape.concurrency.safeParse(numberIn(text, '')).data ?? null,
});

/** The slider scale for the factor that multiplies the planned rates. */
export const rateScale = withStops([0, 0.1, 0.25, 0.5, 1, 2, 5, 10, 100], {
  neutral: 1,
  format: (factor) => `${factor} × plan`,
  parse: (text) => Knobs.shape.rateFactor.safeParse(numberIn(text, '(?:[×x] ?(?:plan)?)?')).data ?? null,
});

/** The slider scale for the handling time per message, in milliseconds. */
export const workTimeScale = withStops([0, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 60_000], {
  neutral: 0,
  format: (ms) => (ms < 1_000 ? `${ms} ms` : `${ms / 1_000} s`),
  parse(text) {
    const seconds = numberIn(text, 's');
    const ms = Number.isNaN(seconds) ? numberIn(text, '(?:ms)?') : Math.round(seconds * 1_000);
    return KnobPatch.shape.handleMs.safeParse(ms).data ?? null;
  },
});

/** The slider scale for the share of failing deliveries, from 0 to 1. It is shown in percent. */
export const failShareScale = withStops([0, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1], {
  neutral: 0,
  format: (share) => `${Number((share * 100).toFixed(2))} %`,
  parse: (text) => Knobs.shape.failShare.safeParse(numberIn(text, '%?') / 100).data ?? null,
});

/**
 * Builds a slider scale that snaps to the values in `stops`, which are spaced evenly along the slider. A typed value
 * may lie between or beyond them.
 */
function withStops(stops: readonly number[], text: Pick<SliderScale, 'neutral' | 'format' | 'parse'>): SliderScale {
  const last = stops.length - 1;
  const stopAt = (index: number): number => stops[Math.min(last, Math.max(0, index))] ?? text.neutral;
  const indexBelow = (value: number): number => stops.findLastIndex((stop) => stop <= value);
  return {
    ...text,
    toShare: (value) => indexBelow(value) / last,
    fromShare: (share) => stopAt(Math.round(share * last)),
    step(value, steps) {
      if (steps > 0 && value >= stopAt(last)) return value;
      return stopAt(indexBelow(value) + steps + (steps < 0 && !stops.includes(value) ? 1 : 0));
    },
  };
}

/**
 * Parses the number from a text such as "20 ms". `unit` is a regular expression for the part after the number. Returns
 * `NaN` if the text does not match.
 */
function numberIn(text: string, unit: string): number {
  return Number(new RegExp(`^(\\d*\\.?\\d+) ?${unit}$`, 'i').exec(text.trim())?.[1]);
}
