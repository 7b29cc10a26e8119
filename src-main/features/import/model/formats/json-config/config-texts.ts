import { partIn, UNITS, type Owner } from '#features/codegen/model/config/field-units.ts';
import { fields, type Fields } from '../../imported-design.ts';
import type { ImportSource } from '../../source/source.ts';
import { fieldNamed } from '../../values/field-names.ts';

const TEXTS = /^(?:texts?|subjects?)$/;

/**
 * Returns a copy of a stream or consumer configuration. Wherever a string is expected, a number or boolean is replaced
 * by its source text in the file, such as `007`.
 */
export function withTexts(owner: Owner, config: Fields, source: ImportSource): Fields {
  const asTexts = (holder: object, key: string | number): unknown => {
    const value: unknown = Reflect.get(holder, key);
    if (Array.isArray(value)) return value.map((_, at) => asTexts(value, at));
    if (value !== fields(value)) return source.writtenOf(holder, key) ?? value;
    return Object.fromEntries(Object.keys(fields(value)).map((name) => [name, asTexts(fields(value), name)]));
  };
  const entries = Object.entries(config).map(([key, value]): [string, unknown] => {
    const field = owner === 'stream' || owner === 'consumer' ? (fieldNamed(owner, key) ?? key) : key;
    const unit = Object.hasOwn(UNITS[owner], field) ? UNITS[owner][field] : undefined;
    if (TEXTS.test(unit ?? '') || field === 'metadata') return [key, asTexts(config, key)];
    if (unit !== 'object' && unit !== 'objects') return [key, value];
    const inPart = (part: unknown): unknown =>
      part === fields(part) ? withTexts(partIn(field), fields(part), source) : part;
    return [key, Array.isArray(value) ? value.map(inPart) : inPart(value)];
  });
  return Object.fromEntries(entries);
}
