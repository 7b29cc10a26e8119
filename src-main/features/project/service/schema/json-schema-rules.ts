import { z } from 'zod';
import type { JsonSchemas } from '#features/message/model/payload-schema.ts';

const Named = z.record(z.string(), z.unknown()).optional();
/** The places in which a JSON Schema, or an OpenAPI document, has named schemas. */
const Definitions = z.object({
  $schema: z.string().optional(),
  definitions: Named,
  $defs: Named,
  components: z.looseObject({ schemas: Named }).optional(),
});
/** The keywords that show that a file is a schema itself, and not only a collection of them. */
const OWN_RULES = [
  'type',
  'properties',
  'patternProperties',
  'additionalProperties',
  'required',
  'items',
  'enum',
  'const',
  'if',
  'not',
  '$ref',
  'allOf',
  'anyOf',
  'oneOf',
];

/**
 * Returns the schema of a file for a subject pattern: the one that `type` names, or else the whole file.
 *
 * @throws Error if the file only collects schemas and `type` names none, because the whole file accepts any payload
 */
export function jsonSchemaRules(from: string, pattern: string, document: unknown, type = ''): JsonSchemas {
  const { $schema, ...shared } = Definitions.safeParse(document).data ?? {};
  const places = Object.entries({
    definitions: shared.definitions ?? {},
    $defs: shared.$defs ?? {},
    'components/schemas': shared.components?.schemas ?? {},
  });
  const [place] = places.find(([, named]) => Object.hasOwn(named, type)) ?? [];
  if (place !== undefined)
    return {
      from,
      shared,
      rules: [{ pattern, schemas: [{ ...($schema && { $schema }), $ref: `#/${place}/${type}` }] }],
    };
  const names = places.flatMap(([, named]) => Object.keys(named));
  if (names.length > 0 && !OWN_RULES.some((keyword) => keyword in Object(document)))
    throw new Error(`type in jetlab.yaml must be one of its schemas: ${names.join(', ')}`);
  return { from, rules: [{ pattern, schemas: [document] }] };
}
