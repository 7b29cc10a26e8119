import { nearestName } from '#basics/text/nearest-name.ts';
import { ignoredByDraft } from './dialects.ts';
import { documentOf, type WholeSchema } from './json-schema.ts';
import { partOf, referred, type Part, type Placed } from './schema-parts.ts';

/** The keywords that have one subschema or a list of them. */
const NESTING =
  'items prefixItems additionalItems unevaluatedItems contains additionalProperties unevaluatedProperties propertyNames allOf anyOf oneOf not if then else'.split(
    ' ',
  );
/** The keywords that map names to subschemas. */
const MAPPING = ['properties', 'patternProperties', 'dependentSchemas'];
/** The keywords that can make a payload invalid. */
const RULES = [
  ...NESTING,
  ...MAPPING,
  ...'$ref type enum const required dependencies dependentRequired pattern uniqueItems multipleOf'.split(' '),
  ...'minimum maximum exclusiveMinimum exclusiveMaximum'.split(' '),
  ...['Length', 'Items', 'Properties', 'Contains'].flatMap((what) => [`min${what}`, `max${what}`]),
];
/** Too many other words are near `if` and `not`. */
const LONG_RULES = RULES.filter(({ length }) => length > 3);
/** The keywords of JSON Schema, OpenAPI and AsyncAPI that are not meant to check anything. */
const ANNOTATION =
  /^(?:\$(?!Ref$|REF$|refs$).*|x-.*|id|title|summary|description|examples?|default|format|nullable|deprecated|readOnly|writeOnly|content[A-Z]\w+|definitions|components|discriminator|externalDocs|xml)$/;

/** Whether a schema has a keyword that can make a payload invalid. */
export function hasRules(schema: unknown): boolean {
  return Object.keys(partOf(schema)).some((key) => RULES.includes(key));
}

/**
 * Says why a schema may accept payloads that its author meant to refuse; `null` if nothing suggests that. A validator
 * ignores unknown keywords and malformed subschemas, so a slip turns a rule off.
 */
export function doubtOfSchema(whole: WholeSchema): string | null {
  const root = partOf(whole.schema);
  if (!hasRules(root) && Object.keys(root).some((key) => !ANNOTATION.test(key)))
    return 'the schema has no rule that JSON Schema knows, so it accepts any JSON';
  const files = { ...whole.files, [whole.uri]: documentOf(whole) };
  const ignored = ignoredByDraft(whole.schema, Object.values(files));
  // The loop also visits what it adds, and each subschema once.
  const uris = new Map([[root, whole.uri]]);
  for (const [part, uri] of uris) {
    const doubt = doubtOfPart(part, ignored);
    if (doubt !== null) return doubt;
    for (const inner of subschemasOf({ part, uri }, files)) uris.set(inner.part, inner.uri);
  }
  return null;
}

function doubtOfPart(part: Part, ignored: readonly string[]): string | null {
  for (const [key, value] of Object.entries(part)) {
    if (!RULES.includes(key) && !ANNOTATION.test(key)) {
      const meant = nearestName(key, LONG_RULES);
      return `the schema has ${key}, which checks nothing${meant === null ? '' : ` (the nearest keyword is ${meant})`}`;
    }
    if (/^(?:then|else)$/.test(key) && !('if' in part)) return `the schema has ${key} without if`;
    if (ignored.includes(key)) return `the schema has ${key}, which checks nothing in its draft`;
    if (NESTING.includes(key) && ![value].flat().every(isSchema)) return `${key} has a value that is no schema`;
    if (!MAPPING.includes(key)) continue;
    if (!isSchema(value)) return `${key} is no map of names and schemas`;
    if (Object.hasOwn(partOf(value), '__proto__')) return 'Jetlab cannot check a field with the name __proto__';
    const [name] =
      Object.entries(partOf(value)).find(
        ([field, inner]) => !isSchema(inner) || (field === 'additionalProperties' && inner === false),
      ) ?? [];
    if (name !== undefined) return `${name} under ${key} is no schema of a field`;
  }
  return null;
}

function isSchema(value: unknown): boolean {
  return typeof value === 'boolean' || (typeof value === 'object' && value !== null && !Array.isArray(value));
}

function subschemasOf({ part, uri }: Placed, files: Record<string, unknown>): Placed[] {
  const own = [
    ...NESTING.flatMap((key) => part[key] ?? []),
    ...MAPPING.flatMap((key) => Object.values(partOf(part[key]))),
    ...Object.values(partOf(part['dependencies'])).filter(isSchema),
  ];
  const named = typeof part['$ref'] === 'string' ? possibleTargets(part['$ref'], uri, files) : [];
  return [...own.map((inner) => ({ part: partOf(inner), uri })), ...named];
}

/** A reference by `$id` or by an anchor can mean any definition. */
function possibleTargets(ref: string, from: string, files: Record<string, unknown>): Placed[] {
  const found = /#[^/]/.test(ref) ? [] : referred(ref, from, files);
  if (found.length > 0) return found;
  return Object.entries(files).flatMap(([uri, file]) => {
    const { $defs, definitions } = partOf(file);
    const parts = [...Object.values(partOf($defs ?? definitions)), ...(hasRules(file) ? [file] : [])];
    return parts.map((part) => ({ part: partOf(part), uri }));
  });
}
