import { isSameValue } from '#features/config/model/config-diff.ts';
import type { ReviewedChange } from './change.ts';

/** A change of a payload schema. `side` is who must adapt: the publishers, the readers, or both. */
export type SchemaChange = Pick<ReviewedChange, 'what' | 'risk' | 'text'> & { side: 'publishers' | 'readers' | 'both' };

type Schema = Record<string, unknown>;

const UNDERSTOOD = new Set(['type', 'enum', 'properties', 'required', 'items']);
const ONLY_WORDS = new Set(['title', 'description', 'examples', 'example', '$comment', '$schema', '$id', 'default']);

/**
 * Lists the changes between two JSON Schemas of a payload. For rules other than types, values and fields, it reports
 * only that they differ.
 */
export function schemaChanges(before: unknown, after: unknown, path = ''): SchemaChange[] {
  if (JSON.stringify(before) === JSON.stringify(after)) return [];
  const it = path === '' ? 'The payload' : `The field ${path}`;
  if (!isMap(before) || !isMap(after)) {
    const text =
      before === undefined
        ? `${it} has a schema now.`
        : after === undefined
          ? `${it} has no schema any more.`
          : `${it} has another schema.`;
    return [{ what: 'changed', risk: 'look', side: 'both', text }];
  }
  const changes = [
    ...setChanges(it, typesOf(before), typesOf(after), 'breaks'),
    ...setChanges(it, valuesOf(before), valuesOf(after), 'look'),
  ];
  const [old, next] = [fieldsOf(before), fieldsOf(after)];
  for (const name of new Set([...old.keys(), ...next.keys()])) {
    const field = path === '' ? name : `${path}.${name}`;
    const [was, is] = [old.get(name), next.get(name)];
    if (!is) changes.push({ what: 'narrowed', risk: 'breaks', side: 'readers', text: `The field ${field} is gone.` });
    else if (is.isRequired && !was?.isRequired)
      changes.push({
        what: 'narrowed',
        risk: 'breaks',
        side: 'publishers',
        text: `The field ${field} is required now. Stored messages can lack it.`,
      });
    else if (!was)
      changes.push({ what: 'widened', risk: 'safe', side: 'readers', text: `The optional field ${field} is new.` });
    else if (was.isRequired && !is.isRequired)
      changes.push({
        what: 'widened',
        risk: 'breaks',
        side: 'readers',
        text: `The field ${field} can be missing now.`,
      });
    if (was && is) changes.push(...schemaChanges(was.schema, is.schema, field));
  }
  changes.push(...schemaChanges(before['items'], after['items'], `${path}[]`));
  const others = [...new Set([...Object.keys(before), ...Object.keys(after)])].filter(
    (key) => !UNDERSTOOD.has(key) && !ONLY_WORDS.has(key) && !isSameValue(before[key], after[key]),
  );
  if (others.length > 0)
    changes.push({
      what: 'changed',
      risk: 'look',
      side: 'both',
      text: `${it} has other rules: ${others.join(', ')}. Jetlab does not judge these.`,
    });
  return changes;
}

/**
 * Compares the values that a schema allows before and after a change; `null` means that any value is allowed. `more` is
 * the risk level to report if the change allows additional values, which readers may not expect.
 */
function setChanges(
  it: string,
  before: string[] | null,
  after: string[] | null,
  more: 'breaks' | 'look',
): SchemaChange[] {
  const lacks = (all: string[], wanted: string): boolean =>
    !all.includes(wanted) && !(wanted === 'integer' && all.includes('number'));
  if (after === null)
    return before === null
      ? []
      : [{ what: 'widened', risk: more, side: 'readers', text: `${it} need not be ${before.join(' or ')} any more.` }];
  const come = before === null ? [] : after.filter((item) => lacks(before, item));
  const isNarrower = before === null || before.some((item) => lacks(after, item));
  const text = `${it} must be ${after.join(' or ')} now${before === null ? '' : `, not ${before.join(' or ')}`}.`;
  if (isNarrower)
    return [
      {
        what: come.length > 0 ? 'changed' : 'narrowed',
        risk: 'breaks',
        side: come.length > 0 ? 'both' : 'publishers',
        text,
      },
    ];
  return come.length === 0
    ? []
    : [{ what: 'widened', risk: more, side: 'readers', text: `${it} can also be ${come.join(' or ')} now.` }];
}

function typesOf({ type }: Schema): string[] | null {
  return type === undefined ? null : [type].flat().map(String);
}

function valuesOf(schema: Schema): string[] | null {
  return Array.isArray(schema['enum']) ? schema['enum'].map((value) => JSON.stringify(value)) : null;
}

function fieldsOf({ properties, required }: Schema): Map<string, { schema: unknown; isRequired: boolean }> {
  const needed = Array.isArray(required) ? required.map(String) : [];
  const described = new Map(Object.entries(isMap(properties) ? properties : {}));
  return new Map(
    [...described.keys(), ...needed].map((name) => [
      name,
      { schema: described.get(name), isRequired: needed.includes(name) },
    ]),
  );
}

function isMap(value: unknown): value is Schema {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
