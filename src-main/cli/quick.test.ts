import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, test } from 'vitest';

/** The static imports of a module, without types and without `import()`. */
function importsOf(file: string): string[] {
  const statements = readFileSync(file, 'utf8').matchAll(
    /^(?:import|export) (?!type )(?:([^;'"]*?) from )?'([^']+)';/gm,
  );
  return [...statements].flatMap(([, names = '', from = '']) => {
    const isOnlyTypes =
      names.startsWith('{') &&
      names
        .replace(/[{}\s]/g, '')
        .split(',')
        .every((name) => /^(?:type\w|$)/.test(name));
    return isOnlyTypes ? [] : [from];
  });
}

const FREQUENT_COMMANDS = [
  'cluster/cli/status.ts',
  'stream/cli/stream-list.ts',
  'consumer/cli/consumer-list.ts',
  'timeline/cli/events.ts',
  'diagnosis/cli/why.ts',
  'message/cli/publish.ts',
  'kv/cli/kv.ts',
].map((file) => join(import.meta.dirname, '../features', file));

test('what the most used commands load is small: no schemas, no TLS, nothing of the host', () => {
  const files = new Set([join(import.meta.dirname, 'run.ts'), ...FREQUENT_COMMANDS]);
  const others = new Set<string>();
  for (const file of files) {
    for (const from of importsOf(file)) {
      if (/^[.#]/.test(from)) files.add(createRequire(file).resolve(from));
      else others.add(from);
    }
  }

  expect(files.size).toBeGreaterThan(40);
  expect([...others].toSorted()).toEqual([
    // The build keeps only one small function of it.
    '@exodus/bytes/encoding-lite.js',
    'commander',
    ...['fs', 'net', 'os', 'path', 'url', 'util'].map((name) => `node:${name}`),
  ]);
});
