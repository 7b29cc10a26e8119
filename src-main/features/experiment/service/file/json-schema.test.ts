import { join } from 'node:path';
import { format } from 'oxfmt';
import { expect, test } from 'vitest';
import { experimentJsonSchema } from './json-schema.ts';

const PUBLISHED = join(import.meta.dirname, '../../../../../resources/schemas/experiment.schema.json');

/** To update the published file: `npx vitest run --project unit -u src-main/features/experiment/service/file`. */
test('the published JSON Schema is the one that experiments are read with', async () => {
  const { code: text } = await format('schema.json', JSON.stringify(experimentJsonSchema()), { printWidth: 120 });

  await expect(text).toMatchFileSnapshot(PUBLISHED);
});
