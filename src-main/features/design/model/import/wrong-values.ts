import { partIn, UNITS, type Owner } from '#features/codegen/model/config/field-units.ts';
import { consumerName, type Design } from '../document.ts';
import type { ReadLine } from './imported-design.ts';
import { leftOut, type Remark } from './remark.ts';
import { expectedInstead } from './written-config.ts';

/**
 * Removes the values of streams and consumers that have the wrong type, such as `three` for the replicas, whichever
 * importer has let them through. Returns a remark for each.
 */
export function withoutWrongValues(design: Design, lines: readonly ReadLine[]): { design: Design; wrong: Remark[] } {
  const wrong: Remark[] = [];
  const lineOf = new Map(lines.map(({ is, became, line }) => [`${is} ${became}`, line]));
  const checked = <T extends object>(kind: 'stream' | 'consumer', name: string, config: T): T => {
    const right = Object.entries(config).filter(([field, value]) => {
      const expected = expectedInstead(kind, field, value);
      const misfit = expected === null ? misfitIn(kind, field, value) : { path: field, value, expected };
      if (misfit === undefined) return true;
      const lost = misfit.path === field ? '' : ` The design has no ${field}.`;
      const text = `${misfit.path} of ${name} is ${JSON.stringify(misfit.value)}, but must be ${misfit.expected}.${lost}`;
      wrong.push(leftOut(text, lineOf.get(`${kind} ${name}`)));
      return false;
    });
    return Object.fromEntries(right) as T;
  };
  const streams = design.streams.map((stream) => checked('stream', stream.name, stream));
  const consumers = design.consumers.map((one) => checked('consumer', `${one.stream}/${consumerName(one)}`, one));
  return { design: { ...design, streams, consumers }, wrong };
}

interface Misfit {
  path: string;
  value: unknown;
  expected: string;
}

/** Finds the first value of a wrong type in a field, also inside lists and objects such as `sources`. */
function misfitIn(owner: Owner, field: string, value: unknown, path = field): Misfit | undefined {
  if (value === null || value === undefined) return undefined;
  const unless = (isRight: boolean, expected: string) => (isRight ? undefined : { path, value, expected });
  const inObject = (item: unknown): Misfit | undefined =>
    typeof item !== 'object' || item === null || Array.isArray(item)
      ? { path, value: item, expected: 'a map' }
      : Object.entries(item)
          .map(([key, inner]) => misfitIn(partIn(field), key, inner, `${path}.${key}`))
          .find(Boolean);
  const unit = UNITS[owner][field];
  if (unit === 'object') return inObject(value);
  if (unit === 'objects') return Array.isArray(value) ? value.map(inObject).find(Boolean) : unless(false, 'a list');
  if (unit === 'texts' || unit === 'subjects')
    return unless(Array.isArray(value) && value.every((item) => typeof item === 'string'), 'a list of texts');
  if (unit === 'text' || unit === 'subject' || unit === 'time') return unless(typeof value === 'string', 'a text');
  if (unit === 'sequence' || unit === 'count') return unless(Number.isInteger(value), 'a whole number');
  return unit === 'switch' ? unless(typeof value === 'boolean', 'true or false') : undefined;
}
