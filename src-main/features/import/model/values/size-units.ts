import { remark, type Remark } from '../remarks/remark.ts';

/** Matches the end of a size whose unit, which it captures, can be decimal or binary. */
const TWO_WAYS = /\d\s*([KMGTP] ?B?)(?:ytes?)?$/i;
/**
 * Reports how a size such as `10GB` or `10G` was read, in a file for which no tool defines the unit. `10GiB` and a
 * number of bytes get no remark.
 */
export function assumedSize(written: string, bytes: unknown, line: number | null): Remark[] {
  if (/\d\s*[KMGT]ib$/.test(written.trim()) && typeof bytes === 'number')
    return [remark('bits-as-bytes', line, { written: written.trim() })];
  const unit = TWO_WAYS.exec(written.trim())?.[1]?.replace(' ', '').toUpperCase();
  if (unit === undefined || typeof bytes !== 'number' || bytes <= 0) return [];
  return [remark('decimal-or-binary', line, { unit, written: written.trim(), bytes: bytes.toLocaleString('en-US') })];
}
