import { nearestName } from '#basics/text/nearest-name.ts';
import type { JsonSchemas } from '#features/message/model/payload-schema.ts';
import type { Design } from './document.ts';
import { toPattern } from './tokens.ts';

/**
 * Returns the payload schemas of the planned subjects, for validating messages. As in AsyncAPI, a schema refers to a
 * named schema with `#/components/schemas/NAME`.
 */
export function designSchemas(from: string, { subjects, schemas, placeholders }: Design): JsonSchemas {
  const named = new Map(schemas.map(({ name, schema }) => [name, schema]));
  const valuesOf = new Map(placeholders.map(({ name, values }) => [`{${name}}`, values]));
  const rules = subjects.flatMap(({ subject, schema: given }) => {
    const schema = typeof given === 'string' ? named.get(given) : given;
    const tokens = subject.split('.').map((token) => ({ values: valuesOf.get(token) }));
    return typeof schema === 'object' && schema !== null
      ? [{ pattern: toPattern(subject), tokens, schemas: [schema] }]
      : [];
  });
  const unread = subjects.flatMap(({ subject, schema, ...others }) => {
    const pattern = toPattern(subject);
    const slip = Object.keys(others).find((field) => nearestName(field, ['schema']) !== null);
    if (schema === undefined && slip !== undefined)
      return { pattern, reason: `its subject has the unknown field ${slip}` };
    return typeof schema === 'string' && !named.get(schema)
      ? { pattern, reason: `it has no schema ${schema} under schemas, as a list item with name and schema` }
      : [];
  });
  return {
    from,
    rules,
    ...(unread.length > 0 && { unread }),
    shared: { components: { schemas: Object.fromEntries(named) } },
  };
}
