import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { FAULTS } from './registry.ts';

/*
 * These tests check that a fault cannot affect processes, ports or folders outside the lab. The source files of faults
 * may use processes, sockets and files only through the `FaultContext`. That recipes contain only names of nodes and
 * streams is tested in broker/cluster/fault/model/fault.test.ts.
 */
const root = import.meta.dirname;
const sources = globSync('**/*.ts', { cwd: root })
  .filter((file) => !file.endsWith('.test.ts') && !/^(?:testing|model)/.test(file))
  .map((file) => ({ file: file.replaceAll('\\', '/'), text: readFileSync(join(root, file), 'utf8') }));

/** The exceptions to the ban on importing Node modules and packages: for each file, the modules that it may import. */
const REACHES: Record<string, readonly string[]> = {
  'probe/client-probe.ts': ['node:crypto', 'node:events', 'node:net'],
  'probe/route-probe.ts': ['node:crypto', 'node:timers/promises'],
  'fault-injector.ts': ['node:crypto'],
  // These files use zod for the schemas of the servers' responses.
  'cluster-context.ts': ['zod'],
  'consumer-reading.ts': ['zod'],
  'link-faults.ts': ['node:util'],
};

test.each(sources)('$file imports no module that can reach outside the lab', ({ file, text }) => {
  const imported = [...text.matchAll(/from '(node:[^']+|[^.#'][^']*)'/g)].map(([, name]) => name ?? '');
  const allowed = new Set(['node:timers/promises', ...(REACHES[file] ?? [])]);

  expect(imported.filter((name) => !allowed.has(name))).toEqual([]);
  expect(text).not.toMatch(/process\.kill|\.signalServer|spawnServer|child_process/);
});

test.each(sources.filter(({ file }) => /^(faults|evidence)\//.test(file)))(
  '$file does not import the cluster, its host, its links or its ports',
  ({ text }) => {
    const folders = [...text.matchAll(/^import (?!type)[^;]*from '\.\.\/\.\.\/([^/']+)\/(?!model\/)/gms)].map(
      ([, folder]) => folder,
    );

    expect(folders.filter((folder) => folder !== 'monitor')).toEqual([]);
  },
);

test('connects only to 127.0.0.1', () => {
  const dials = sources.flatMap(({ text }) => [...text.matchAll(/connect\(\{[^}]*\}/g)].map(([call]) => call));

  expect(dials.length).toBeGreaterThan(0);
  for (const call of dials) expect(call).toContain("host: '127.0.0.1'");
});

test('registers every fault under its own kind', () => {
  for (const [kind, fault] of Object.entries(FAULTS)) expect(fault.kind).toBe(kind);
});
