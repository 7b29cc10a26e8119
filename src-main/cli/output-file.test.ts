import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

test('no command writes a file but through OutputFile', () => {
  const features = join(import.meta.dirname, '../features');
  const sources = globSync('*/cli/**/*.ts', { cwd: features }).filter((path) => !/\.test\.|testing/.test(path));
  const writes = /\b(?:writeWhole|replaceFile|writeFile(?:Sync)?|copyFile(?:Sync)?|createWriteStream)\(/;

  const writers = sources.filter((path) => writes.test(readFileSync(join(features, path), 'utf8')));

  expect(sources.length).toBeGreaterThan(100);
  // The charts of an assistant are in the workspace, under names that Jetlab chooses.
  expect(writers.filter((path) => !path.endsWith('save-chart.ts'))).toEqual([]);
});
