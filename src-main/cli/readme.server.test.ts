import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CliLab } from './testing/run-cli.ts';

const ROOT = join(import.meta.dirname, '../..');

test('the commands of the README work, one after the other', async () => {
  const lines = readFileSync(join(ROOT, 'README.md'), 'utf8').match(/^jetlab .*/gm) ?? [];
  await using lab = await CliLab.make();
  const printed: string[] = [];

  for (const line of lines) {
    const answer = await lab.shell(`cd '${ROOT}' && ${line}`);
    expect({ line, ...answer }).toMatchObject({ line, code: 0 });
    printed.push(answer.out);
  }

  expect(printed.join('')).toMatch(/my first order.*shipping.*killed/is);
});
