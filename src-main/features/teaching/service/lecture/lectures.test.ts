import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { TEST_ENTRIES } from '#core/testing/test-core.ts';
import { parseLecture } from './lecture-files.ts';

const shipped = readdirSync(TEST_ENTRIES.lectures).filter((name) => name.endsWith('.yaml'));

test.each(shipped)('%s is a valid lecture, with a question for nearly every scene', (name) => {
  const { file, problems } = parseLecture(readFileSync(join(TEST_ENTRIES.lectures, name), 'utf8'));

  expect(problems).toEqual([]);
  expect(`${file?.id}.yaml`).toBe(name);
  expect(file?.scenes.every(({ notes }) => notes !== undefined)).toBe(true);
  expect(file?.scenes.filter(({ question }) => question !== undefined).length).toBe((file?.scenes.length ?? 0) - 1);
});

test.each([
  ['when-a-broker-dies', 45],
  ['broker-dies-in-ten', 10],
  ['gone-in-ten', 10],
  ['delivery-guarantees', 45],
  ['delivery-in-ten', 10],
])('%s is planned for %i minutes', (id, planned) => {
  const { file } = parseLecture(readFileSync(join(TEST_ENTRIES.lectures, `${id}.yaml`), 'utf8'));

  expect(file?.scenes.reduce((sum, { minutes }) => sum + minutes, 0)).toBe(planned);
});
