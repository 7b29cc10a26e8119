import { join } from 'node:path';
import { format } from 'oxfmt';
import { expect, test } from 'vitest';
import { rulesJsonSchema } from '../house/house-rules.ts';
import { designJsonSchema } from './json-schema.ts';

const PUBLISHED = join(import.meta.dirname, '../../../../../resources/schemas');

/**
 * To update the published files after a schema change, run
 * `npx vitest run --project unit -u src-main/features/design/model/text`.
 */
test.each([
  ['design', designJsonSchema],
  ['rules', rulesJsonSchema],
])('the published JSON Schema of %s files is the schema that Jetlab reads them with', async (name, schema) => {
  const { code: text } = await format('schema.json', JSON.stringify(schema()), { printWidth: 120 });

  await expect(text).toMatchFileSnapshot(join(PUBLISHED, `${name}.schema.json`));
});
