import type { Ajv, ErrorObject, SchemaValidateFunction } from 'ajv';
import { patternOf } from './dialects.ts';
import { partOf, pointerStep, type Part } from './schema-parts.ts';

type Keyword = 'unevaluatedProperties' | 'unevaluatedItems';
/** The place of a value in the payload. */
type Place = NonNullable<Parameters<SchemaValidateFunction>[3]>;

/**
 * Replaces Ajv's `unevaluatedProperties` and `unevaluatedItems`. Ajv tracks the evaluated fields in its generated code,
 * which gives wrong results or throws beside `anyOf`, `oneOf`, `if` and `contains`.
 *
 * @param files the schema files as Ajv gets them, by their URIs
 */
export function replaceUnevaluated(ajv: Ajv, files: Record<string, object>): void {
  if (!ajv.opts.unevaluated) return;
  ajv.opts.unevaluated = false;
  // Since draft 2020-12, which also brought `prefixItems`, the items that match `contains` count as evaluated.
  const isNewest = ajv.getKeyword('prefixItems') !== false;
  let uris: Map<unknown, string> | undefined;

  function validatorOf(schema: unknown) {
    uris ??= new Map(Object.entries(files).flatMap(([uri, file]) => partsWithUris(file, `${uri}#`)));
    const uri = uris.get(schema);
    return (uri && ajv.getSchema(uri)) || ajv.compile(schema as boolean);
  }

  const fits = (schema: unknown, value: unknown, place: Place): boolean => validatorOf(schema)(value, place) === true;

  /** Returns a schema and the subschemas that apply to the same value. */
  function applied(schema: unknown, base: string, value: object, place: Place): Part[] {
    const part = partOf(schema);
    const matching = (key: string): unknown[] => {
      const found = listOf(part[key]).filter((branch) => fits(branch, value, place));
      // Without a match the value fails anyway, and its fields should not be reported as unknown too.
      return found.length > 0 ? found : listOf(part[key]);
    };
    const branches = 'if' in part ? (fits(part['if'], value, place) ? ['if', 'then'] : ['else']) : [];
    const dependent = Object.entries({ ...partOf(part['dependencies']), ...partOf(part['dependentSchemas']) });
    const inner = [
      ...listOf(part['allOf']),
      ...matching('anyOf'),
      ...matching('oneOf'),
      ...branches.map((key) => part[key]),
      ...dependent.filter(([name]) => !Array.isArray(value) && Object.hasOwn(value, name)).map(([, one]) => one),
    ];
    const resolve = (uri: unknown): string =>
      typeof uri === 'string' ? ajv.opts.uriResolver.resolve(base, uri) : base;
    const target = '$ref' in part ? ajv.getSchema(resolve(part['$ref'])) : undefined;
    return [
      part,
      ...inner.flatMap((one) => applied(one, resolve(partOf(one)['$id']), value, place)),
      ...(target === undefined ? [] : applied(target.schema, target.schemaEnv.baseId, value, place)),
    ];
  }

  function evaluatesItem(part: Part, index: number, item: unknown, place: Place): boolean {
    const isTuple = Array.isArray(part['items']);
    if ((isTuple ? 'additionalItems' : 'items') in part) return true;
    if (index < listOf(part[isNewest ? 'prefixItems' : 'items']).length) return true;
    return isNewest && 'contains' in part && fits(part['contains'], item, place);
  }

  function errorsOf(keyword: Keyword, schema: Part, base: string, value: object, place: Place) {
    const parts = applied(schema, base, value, place);
    if (parts.slice(1).some((part) => keyword in part)) return [];
    return Object.entries(value).flatMap(([name, item]): Partial<ErrorObject>[] => {
      const at = { ...place, instancePath: `${place.instancePath}/${pointerStep(name)}` };
      const evaluates = (part: Part): boolean =>
        Array.isArray(value) ? evaluatesItem(part, Number(name), item, at) : evaluatesField(part, name);
      if (parts.some(evaluates)) return [];
      if (schema[keyword] === false)
        return [{ keyword, instancePath: at.instancePath, message: 'is not in the schema' }];
      const validate = validatorOf(schema[keyword]);
      return validate(item, at) ? [] : (validate.errors ?? []);
    });
  }

  for (const keyword of ['unevaluatedProperties', 'unevaluatedItems'] as const)
    ajv.removeKeyword(keyword).addKeyword({
      keyword,
      type: keyword === 'unevaluatedItems' ? 'array' : 'object',
      schemaType: ['object', 'boolean'],
      compile(_rule, schema, { baseId }) {
        // Each branch is validated a second time, which would double the work at each level of a recursive schema.
        const known = new WeakMap<object, Partial<ErrorObject>[]>();
        const validate = (value: object, place?: Place): boolean => {
          const errors = known.get(value) ?? errorsOf(keyword, schema, baseId, value, place as Place);
          known.set(value, errors);
          Object.assign(validate, { errors: [...errors] });
          return errors.length === 0;
        };
        return validate;
      },
    });
}

function evaluatesField(part: Part, name: string): boolean {
  return (
    'additionalProperties' in part ||
    Object.hasOwn(partOf(part['properties']), name) ||
    Object.keys(partOf(part['patternProperties'])).some((pattern) => patternOf(pattern).test(name))
  );
}

function partsWithUris(value: unknown, uri: string): [part: object, uri: string][] {
  if (typeof value !== 'object' || value === null) return [];
  const inner = Object.entries(value).flatMap(([key, one]) =>
    partsWithUris(one, `${uri}/${encodeURIComponent(pointerStep(key))}`),
  );
  return [[value, uri], ...inner];
}

function listOf(value: unknown): unknown[] {
  return Array.isArray(value) ? value : [];
}
