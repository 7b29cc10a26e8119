import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { publicNames } from './testing/public-names.ts';

/*
 * The public names of earlier releases. They may never be renamed or removed, but new names may be added. Commands and
 * flags are checked in `cli/released.test.ts`.
 */

const released = JSON.parse(readFileSync(new URL('./testdata/public-names.json', import.meta.url), 'utf8')) as Record<
  string,
  string[]
>;
const present = publicNames();

test.each(Object.entries(released))('every released name of %s still exists', (kind, names) => {
  expect(present[kind]).toEqual(expect.arrayContaining(names));
});
