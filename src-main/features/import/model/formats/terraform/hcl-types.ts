import type { Expression } from './hcl-expressions.ts';
import { isMap, Open, setOf, type HclValue } from './hcl-values.ts';

/**
 * Converts the default of a variable to its `type`, as Terraform does: `"3"` becomes a number, a list becomes a set,
 * and an object gets the defaults of its optional attributes.
 */
export function withType(
  value: HclValue,
  type: Expression | undefined,
  evaluate: (of: Expression) => HclValue,
): HclValue {
  if (value === null || value instanceof Open || type === undefined) return value;
  if (type.is === 'name') return asScalar(value, type.name);
  if (type.is !== 'call') return value;
  const [inner] = type.given;
  const converted = (item: HclValue): HclValue => withType(item, inner, evaluate);
  if (type.name === 'optional') return converted(value);
  if (Array.isArray(value)) {
    if (inner?.is === 'list') return value.map((item, at) => withType(item, inner.items[at], evaluate));
    return type.name === 'set' ? setOf(value.map(converted)) : value.map(converted);
  }
  if (!isMap(value)) return value;
  if (inner?.is !== 'object')
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, converted(item)]));
  return Object.fromEntries(
    inner.entries.map(([key, own]) => {
      const name = String(evaluate(key));
      const usual = own.is === 'call' && own.name === 'optional' ? own.given[1] : undefined;
      const given = Object.hasOwn(value, name) ? value[name] : null;
      return [name, withType(given ?? (usual === undefined ? null : evaluate(usual)), own, evaluate)];
    }),
  );
}

function asScalar(value: HclValue, type: string): HclValue {
  if (typeof value === 'object') return value;
  if (type === 'string') return String(value);
  if (type === 'number' && /^-?\d+(?:\.\d+)?$/.test(String(value))) return Number(value);
  return type === 'bool' && (value === 'true' || value === 'false') ? value === 'true' : value;
}
