import { remark, type Remark } from '../remarks/remark.ts';
import type { ImportSource } from '../source/source.ts';

/** A number whose spelling in the design differs from its spelling in the imported file. */
export interface Respelled {
  written: string;
  value: number;
  line: number | null;
}

/** Matches a number that can have more digits than a design holds. `roundedNumbers` reports it. */
const LONG = /^-?[1-9]\d{15,}$/;
/** Matches a number that is valid in JSON. Other spellings, such as `007` or `0x10`, may be meant as strings. */
const OF_JSON = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;

/** Finds the numbers in `holder[key]`, at any depth, whose spelling is changed by parsing. */
export function respelledIn(source: ImportSource, holder: object, key: string | number): Respelled[] {
  const value: unknown = Reflect.get(holder, key);
  if (typeof value === 'object' && value !== null)
    return (Array.isArray(value) ? [...value.keys()] : Object.keys(value)).flatMap((inner) =>
      respelledIn(source, value, inner),
    );
  if (typeof value !== 'number') return [];
  const written = source.writtenOf(holder, key) ?? '';
  return written === String(value) || LONG.test(written) ? [] : [{ written, value, line: source.lineOf(holder, key) }];
}

/**
 * Returns a remark for each number that may be meant as a string, such as `007`, and one shared remark for all other
 * respelled numbers, such as `1.10`.
 */
export function respelledRemarks(numbers: readonly Respelled[]): Remark[] {
  const odd = numbers.filter(({ written }) => !OF_JSON.test(written));
  const plain = numbers.filter(({ written }) => OF_JSON.test(written));
  const all = [...new Set(plain.map(({ written, value }) => `${written} as ${value}`))];
  return [
    ...odd.map(({ written, value, line }) => remark('yaml-number', line, { written, value })),
    ...(all.length === 0 ? [] : [remark('respelled-numbers', plain[0]?.line, { numbers: all })]),
  ];
}
