import { assumed, type Remark } from '../remarks/remark.ts';

/** Matches the end of a size whose unit, which it captures, can be decimal or binary. */
const TWO_WAYS = /\d\s*([KMGTP] ?B?)(?:ytes?)?$/i;
/** Matches the first sentence of a remark of `assumedSize`. */
const ABOUT_UNIT = /^The unit \w+ can be decimal or binary\./;

/**
 * Reports how a size such as `10GB` or `10G` was read, in a file for which no tool defines the unit. `10GiB` and a
 * number of bytes get no remark.
 */
export function assumedSize(written: string, bytes: unknown, line: number | null): Remark[] {
  if (/\d\s*[KMGT]ib$/.test(written.trim()) && typeof bytes === 'number')
    return [assumed(`Jetlab reads ${written.trim()} as bytes, although its b can mean bits.`, line)];
  const unit = TWO_WAYS.exec(written.trim())?.[1]?.replace(' ', '').toUpperCase();
  if (unit === undefined || typeof bytes !== 'number' || bytes <= 0) return [];
  const reading = `${written.trim()} as ${bytes.toLocaleString('en-US')} bytes`;
  return [
    assumed(`The unit ${unit} can be decimal or binary. Jetlab reads ${reading}, and such sizes likewise.`, line),
  ];
}

/** Keeps only the first remark of `assumedSize` for each unit, and all other remarks. */
export function onceForEachUnit(remarks: readonly Remark[]): Remark[] {
  const said = new Set<string>();
  return remarks.filter(({ text }) => {
    const sentence = ABOUT_UNIT.exec(text)?.[0];
    if (sentence === undefined) return true;
    if (said.has(sentence)) return false;
    said.add(sentence);
    return true;
  });
}
