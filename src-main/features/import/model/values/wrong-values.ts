import { partIn, UNITS, type Owner } from '#features/codegen/model/config/field-units.ts';
import { consumerName, type Design } from '#features/design/model/document.ts';
import { fields, type ReadLine } from '../imported-design.ts';
import { remark, type Remark } from '../remarks/remark.ts';
import { expectedInstead } from './field-values.ts';

/**
 * Removes any values of the wrong type that an importer has left in streams and consumers, such as `three` for the
 * replicas. Returns a remark for each removed value, and for each unknown field nested in a known one.
 */
export function withoutWrongValues(design: Design, lines: readonly ReadLine[]): { design: Design; wrong: Remark[] } {
  const wrong: Remark[] = [];
  const entries = Map.groupBy(lines, ({ is, became }) => `${is} ${became}`);
  const checked = <T extends object>(kind: 'stream' | 'consumer', name: string, config: T): T => {
    // Items with one name come in the order of their entries.
    const own = entries.get(`${kind} ${name}`) ?? [];
    const line = (own.length > 1 ? own.shift() : own[0])?.line;
    const right = Object.entries(config).filter(([field, value]) => {
      const misfit = misfitOf(kind, field, value);
      const unknown = misfit === undefined ? unknownIn(kind, field, value) : [];
      if (unknown.length > 0) wrong.push(remark('unknown-inner-fields', line, { paths: unknown, name }));
      if (misfit === undefined) return true;
      const about = { ...misfit, name, field, value: JSON.stringify(misfit.value ?? null) };
      wrong.push(remark(misfit.value === value ? 'wrong-value' : 'wrong-inner-value', line, about));
      return false;
    });
    return Object.fromEntries(right) as T;
  };
  const streams = design.streams.map((stream) => checked('stream', stream.name, stream));
  const consumers = design.consumers.map((one) => checked('consumer', `${one.stream}/${consumerName(one)}`, one));
  return { design: { ...design, streams, consumers }, wrong };
}

/** The paths of the fields inside a field, such as `mirror.filterSubject`, that no server knows. */
export function unknownIn(owner: Owner, field: string, value: unknown, path = field): string[] {
  if (UNITS[owner][field] !== 'object' && UNITS[owner][field] !== 'objects') return [];
  const part = partIn(field);
  const entries = [value].flat().flatMap((item) => Object.entries(fields(item)));
  const paths = entries.flatMap(([key, inner]) =>
    Object.hasOwn(UNITS[part], key) ? unknownIn(part, key, inner, `${path}.${key}`) : `${path}.${key}`,
  );
  return [...new Set(paths)];
}

interface Misfit {
  path: string;
  value: unknown;
  expected: string;
}

/** Finds the first value that the server cannot read in a field of a stream or consumer in wire format. */
export function misfitOf(kind: 'stream' | 'consumer', field: string, value: unknown): Misfit | undefined {
  if (typeof value === 'number' && value > 2 ** 64)
    return { path: field, value, expected: 'a number that fits 64 bits' };
  const expected = expectedInstead(kind, field, value);
  return expected === null ? misfitIn(kind, field, value) : { path: field, value, expected };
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
  if (field === 'metadata')
    return unless(
      value === fields(value) && Object.values(value).every((item) => typeof item === 'string'),
      'a map of texts',
    );
  const unit = UNITS[owner][field];
  if (unit === 'nanos-list')
    return unless(Array.isArray(value) && value.every(Number.isInteger), 'a list of whole numbers');
  if (unit === 'nanos') return unless(Number.isInteger(value), 'a whole number');
  if (unit === 'object') return inObject(value);
  if (unit === 'objects') return Array.isArray(value) ? value.map(inObject).find(Boolean) : unless(false, 'a list');
  if (unit === 'texts' || unit === 'subjects')
    return unless(Array.isArray(value) && value.every((item) => typeof item === 'string'), 'a list of texts');
  if (unit === 'time' && value !== '')
    return unless(typeof value === 'string' && TIME.test(value), 'a time such as 2025-01-31T12:00:00Z');
  if (unit === 'text' || unit === 'subject') return unless(typeof value === 'string', 'a text');
  if (unit === 'sequence' || unit === 'count') return unless(Number.isInteger(value), 'a whole number');
  return unit === 'switch' ? unless(typeof value === 'boolean', 'true or false') : undefined;
}

/** Matches a time of RFC 3339, the only form that the server takes. */
const TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/;
