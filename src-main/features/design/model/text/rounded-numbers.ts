import type { TextProblem } from '#basics/yaml/read-yaml.ts';
import type { Design } from '../document.ts';

/** Matches a whole number that may be above 2^53, unless it is in quotes or a part of a word. */
const LONG_NUMBER = /(?<![\w."'])[1-9]\d{15,}(?![\w"']|\.\w)/g;
/** Matches an unquoted number whose leading or trailing zeros YAML drops, such as `007` or `1.10`. */
const PADDED_NUMBER = /(?<=[\s[,])(?:0\d+|\d+\.\d*0)(?=[,\]}:]|[ \t]*(?:#|$))/gm;

/**
 * Finds the integers in a text that lost precision when the text was parsed into `design`. It compares the text with
 * the design, so it works for every format. Skips numbers that the design stores as strings or does not contain.
 */
export function roundedNumbers(text: string, design: object): TextProblem[] {
  const tooLong = [...text.matchAll(LONG_NUMBER)].filter(([written]) => String(Number(written)) !== written);
  if (tooLong.length === 0) return [];
  const held = valuesIn(design);
  return tooLong
    .filter(([written]) => held.has(Number(written)))
    .map(({ 0: written, index }) => ({
      offset: index,
      text: `The number ${written} is too long for a design, which has it as ${Number(written)}`,
    }));
}

/**
 * Finds the unquoted numbers in a YAML text that became strings in `design` but lost their leading or trailing zeros,
 * such as `007`, which became "7".
 */
export function unpaddedNumbers(text: string, design: Design): TextProblem[] {
  const padded = [...text.matchAll(PADDED_NUMBER)];
  if (padded.length === 0) return [];
  const held = valuesIn(design);
  return padded
    .filter(([written]) => held.has(String(Number(written))) && !held.has(written))
    .map(({ 0: written, index }) => ({
      offset: index,
      text: `YAML reads ${written} as the number ${Number(written)}. Put it in quotes to keep it as it is written`,
    }));
}

/** Collects the strings and numbers of a value at any depth. Numbers lose their signs. */
function valuesIn(value: unknown, found = new Set<number | string>()): Set<number | string> {
  if (typeof value === 'number') found.add(Math.abs(value));
  if (typeof value === 'string') found.add(value);
  if (typeof value === 'object' && value !== null) for (const inner of Object.values(value)) valuesIn(inner, found);
  return found;
}
