import { join } from 'node:path';
import { format } from 'oxfmt';
import { expect, test } from 'vitest';
import { lectureJsonSchema } from '../lecture/json-schema.ts';
import { lessonJsonSchema } from './json-schema.ts';

const PUBLISHED = join(import.meta.dirname, '../../../../../resources/schemas');

/**
 * After changing a schema, update the published files with `npx vitest run --project unit --update=true
 * src-main/features/teaching/model/lesson`.
 */
test.each([
  ['lessons', 'lesson.schema.json', lessonJsonSchema],
  ['lectures', 'lecture.schema.json', lectureJsonSchema],
])('the published JSON Schema is the schema that Jetlab reads %s with', async (_, file, schema) => {
  const { code: text } = await format('schema.json', JSON.stringify(schema()), { printWidth: 120 });

  await expect(text).toMatchFileSnapshot(join(PUBLISHED, file));
});
