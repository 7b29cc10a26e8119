import { basename } from 'node:path';
import { z } from 'zod';
import type { JsonSchemas } from '#features/message/model/payload-schema.ts';
import { hasRules } from '#features/message/service/payload/schema/schema-doubt.ts';
import { partOf, type Part } from '#features/message/service/payload/schema/schema-parts.ts';

const Named = z.record(z.string(), z.unknown()).optional();
/** The places in which a JSON Schema, or an OpenAPI document, has named schemas. */
const Definitions = z.object({
  $schema: z.string().optional(),
  definitions: Named,
  $defs: Named,
  components: z.looseObject({ schemas: Named }).optional(),
});

/**
 * Returns the schema of a file for a subject pattern: the one that `type` names, or else the whole file.
 *
 * @throws Error if the file has named schemas and `type` is wrong, or is missing although the file only collects them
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
      shared: withRoot(shared, document),
      rules: [{ pattern, schemas: [{ ...($schema && { $schema }), $ref: `#/${place}/${type}` }] }],
    };
  const names = places.flatMap(([, named]) => Object.keys(named));
  const ownNames = ['', partOf(document)['title'], basename(from).split('.')[0]];
  const isWhole = ownNames.some((name) => String(name).toLowerCase() === type.toLowerCase());
  if (names.length > 0 && !(isWhole && hasRules(document)))
    throw new Error(
      `type in jetlab.yaml must be ${hasRules(document) ? 'left out, or ' : ''}one of its schemas: ${names.join(', ')}`,
    );
  return { from, rules: [{ pattern, schemas: [document] }] };
}

/** Matches a reference to the root schema of a file, or to a part of it that is no named schema. */
const TO_ROOT = /"\$ref":"#(?="|\/(?!(?:definitions|(?:\$|%24)defs|components)\/))/g;

/** The named schema takes the place of the root, so a root that it refers to needs another place. */
function withRoot(shared: Part, document: unknown): Part {
  const named = JSON.stringify(shared);
  // Inside a schema with an `$id`, `#` is that schema.
  if (named.search(TO_ROOT) < 0 || /"\$id":"[^#]/.test(named)) return shared;
  const root = Object.entries(partOf(document)).filter(([key]) => !(key in shared) && key !== '$id');
  const json = JSON.stringify({ ...shared, 'x-root': Object.fromEntries(root) });
  return JSON.parse(json.replaceAll(TO_ROOT, '$&/x-root')) as Part;
}
