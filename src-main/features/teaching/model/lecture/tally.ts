import { formatValue } from '../lesson/format-value.ts';
import type { LessonPrediction } from '../lesson/lesson.ts';
import type { Unit } from '../lesson/reading.ts';
import type { Guess } from './classroom.ts';

/** How many learners gave the same guess. */
export interface TallyRow {
  text: string;
  count: number;
  /** Whether this guess is right; `null` before that is known. */
  isRight: boolean | null;
}

/** The maximum number of distinct numeric guesses that are counted separately. More are grouped into ranges. */
const MAX_NUMBERS = 7;

/**
 * Counts the guesses of a class for each choice, number or range of numbers. Numbers are in the unit of the question.
 *
 * @param right the right choice or the measured number; `null` before it is known
 */
export function tally(asks: LessonPrediction['asks'], guesses: readonly Guess[], right: Guess | null): TallyRow[] {
  if (asks.kind === 'choice') {
    return asks.choices.map(({ id, text }) => ({
      text,
      count: guesses.filter((guess) => guess === id).length,
      isRight: right === null ? null : right === id,
    }));
  }
  const unit = asks.unit as Unit | 's';
  const numbers = guesses.filter((guess) => typeof guess === 'number');
  const measured = typeof right === 'number' ? [right] : [];
  const shown = [...new Set([...numbers, ...measured])].toSorted((a, b) => a - b);
  if (shown.length <= MAX_NUMBERS) {
    return shown.map((value) => ({
      text: `${formatNumber(value, unit)}${value === right ? ' measured' : ''}`,
      count: numbers.filter((number) => number === value).length,
      isRight: typeof right === 'number' ? Math.abs(value - right) <= asks.within : null,
    }));
  }
  const [least = 0, most = 0] = [shown[0], shown.at(-1)];
  const step = niceStep((most - least) / MAX_NUMBERS);
  const first = Math.floor(least / step);
  return Array.from({ length: Math.floor(most / step) - first + 1 }, (_, at) => {
    const [from, to] = [(first + at) * step, (first + at + 1) * step].map((edge) => Number(edge.toPrecision(6)));
    const isIn = (value: number): boolean => value >= from! && value < to!;
    return {
      text: `${from} to ${formatNumber(to!, unit)}`,
      count: numbers.filter(isIn).length,
      isRight: typeof right === 'number' ? isIn(right) : null,
    };
  });
}

/** Formats a number without trailing zeros: "6 s", not "6.000 s". */
function formatNumber(value: number, unit: Unit | 's'): string {
  return unit === 's' || unit === 'ms' ? `${value} ${unit}` : formatValue(value, unit);
}

/** Rounds up to the next of 1, 2, 5, 10, 20, 50 … */
function niceStep(min: number): number {
  const power = 10 ** Math.floor(Math.log10(min));
  return ([1, 2, 5].find((item) => item * power >= min) ?? 10) * power;
}
