import { join } from 'node:path';
import { format } from 'oxfmt';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { MockFile } from '../model/mock/mock-file.ts';
import { ProjectFile } from '../model/project-file.ts';
import { RequestSequence, SingleRequest } from '../model/request/request-file.ts';

const FOLDER = join(import.meta.dirname, '../../../../resources/schemas');

/**
 * The published JSON Schemas, which editors use, are the snapshots of this test. To update them, run `npx vitest run
 * --project unit -u src-main/features/project/service/json-schema`.
 */
test.each([
  ['project', ProjectFile],
  ['request', z.union([RequestSequence, SingleRequest])],
  ['mock', MockFile],
])('the published JSON Schema of a %s is the one that its files are read with', async (name, schema) => {
  const made = {
    ...z.toJSONSchema(schema, { io: 'input', reused: 'ref', target: 'draft-7' }),
    title: `Jetlab ${name}`,
  };
  const { code: text } = await format('schema.json', JSON.stringify(made), { printWidth: 120 });

  await expect(text).toMatchFileSnapshot(join(FOLDER, `${name}.schema.json`));
});
