import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { CATALOGUE } from './catalogue.ts';

const MODEL = join(import.meta.dirname, '..');
const CATALOGUES = /(?:remarks|common)\.ts$/;

test('no two catalogues have the same code', async () => {
  const paths = globSync('**/{remarks,common}.ts', { cwd: MODEL });
  const modules = await Promise.all(
    paths.map((path) => import(pathToFileURL(join(MODEL, path)).href) as Promise<Record<string, object>>),
  );

  const codes = modules.flatMap((module) => Object.values(module).flatMap((catalogue) => Object.keys(catalogue)));

  expect(codes.toSorted()).toEqual(Object.keys(CATALOGUE).toSorted());
});

test('each code is used', () => {
  const paths = globSync('../{cli,model}/**/*.ts', { cwd: MODEL }).filter(
    (path) => !CATALOGUES.test(path) && !path.includes('.test.'),
  );
  const source = paths.map((path) => readFileSync(join(MODEL, path), 'utf8')).join('');

  expect(
    Object.keys(CATALOGUE).filter((code) => !source.includes(`'${code}'`) && !code.startsWith('skipped-')),
  ).toEqual([]);
});
