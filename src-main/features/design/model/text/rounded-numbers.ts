import type { Design } from '../document.ts';
import type { TextProblem } from './whole-yaml.ts';

/** Matches a whole number that may be above 2^53, unless it is in quotes or a part of a word. */
const LONG_NUMBER = /(?<![\w."'])[1-9]\d{15,}(?![\w"']|\.\w)/g;

/**
 * Finds the integers in a text that were rounded when it was read into `design`. It compares the text with the design,
 * so it works for every format. Numbers that the design has as a string, or not at all, are skipped.
 */
export function roundedNumbers(text: string, design: Design): TextProblem[] {
  const tooLong = [...text.matchAll(LONG_NUMBER)].filter(([written]) => String(Number(written)) !== written);
  if (tooLong.length === 0) return [];
  const held = numbersIn(design);
  return tooLong
    .filter(([written]) => held.has(Number(written)))
    .map(({ 0: written, index }) => ({
      offset: index,
      text: `The number ${written} is too long for a design, which has it as ${Number(written)}`,
    }));
}

/** Collects the numbers of a value at any depth, without their signs. */
function numbersIn(value: unknown, found = new Set<number>()): Set<number> {
  if (typeof value === 'number') found.add(Math.abs(value));
  if (typeof value === 'object' && value !== null) for (const inner of Object.values(value)) numbersIn(inner, found);
  return found;
}
