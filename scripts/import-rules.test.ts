import { globSync, readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { expect, test } from 'vitest';
import { checkImport } from './check-import.ts';
import { FEATURE_ORDER } from './import-rules.ts';
import { importsOf, resolveImport } from './source-imports.ts';

const root = join(import.meta.dirname, '..');

const files = globSync('{broker,src-main,src-renderer,e2e}/**/*.{ts,tsx}', { cwd: root })
  .map((file) => file.replaceAll(sep, '/'))
  .filter((file) => !/\.test\.tsx?$|\/testing\//.test(file));
const graph = new Map(files.map((file) => [file, importsOf(root, file)]));

test('every source file imports only what the table allows', () => {
  const imports = [...graph].flatMap(([file, all]) => all.map((imported) => ({ file, imported })));

  const refused = imports.flatMap(({ file, imported }) => {
    const reason = checkImport(file, imported);
    return reason === null ? [] : [`${file} imports ${imported}: ${reason}`];
  });

  expect(imports.length).toBeGreaterThan(files.length);
  expect(refused).toEqual([]);
});

test('the order has every feature, and the picture in the manual has that order', () => {
  const folders = readdirSync(join(root, 'src-main/features')).filter((name) => !name.includes('.'));
  const page = readFileSync(join(root, 'docs/architecture.md'), 'utf8');
  const [, picture = ''] = /^## The order of the features$.*?^```$(.*?)^```$/ms.exec(page) ?? [];
  const rows = picture.split('\n').map((row) => row.split('│')[1]?.match(/[\w-]+/g) ?? []);

  expect(FEATURE_ORDER).toEqual(expect.arrayContaining(folders));
  expect(rows.flat()).toEqual(FEATURE_ORDER);
});

// The linter finds only cycles of static imports.
test('no files import each other in a cycle, not even through a lazy import', () => {
  const done = new Set<string>();
  const cyclesFrom = (file: string, path: readonly string[]): string[] => {
    if (path.includes(file)) return [[...path.slice(path.indexOf(file)), file].join(' → ')];
    if (done.has(file)) return [];
    done.add(file);
    const others = (graph.get(file) ?? []).filter((imported) => imported !== file);
    return others.flatMap((imported) => cyclesFrom(imported, [...path, file]));
  };

  expect(files.flatMap((file) => cyclesFrom(file, []))).toEqual([]);
});

test.each([
  ['broker/cluster/lab/model/x.ts', 'node:fs'],
  ['broker/cluster/lab/model/x.ts', '../../link/link.ts'],
  ['broker/cluster/lab/model/x.ts', 'yaml'],
  ['broker/cluster/link/x.ts', 'electron'],
  ['broker/cluster/link/x.ts', '#features/kv/model/kv-key.ts'],
  ['broker/cluster/link/x.ts', '#broker/testing/index.ts'],
  ['broker/basics/text/x.ts', '../node/files/index.ts'],
  ['broker/basics/node/x.ts', '#broker/cluster/lab/model/node.ts'],
  ['broker/cluster/link/x.ts', '#broker/observe/call/call-log.ts'],
  ['broker/cluster/fault/model/x.ts', '#broker/observe/call/model/call.ts'],
  ['broker/observe/call/x.ts', '#broker/experiment/index.ts'],
  ['broker/experiment/x.ts', '#broker/embed/index.ts'],
  ['src-main/features/kv/model/x.ts', 'rxjs'],
  ['src-main/features/kv/model/x.ts', 'yaml'],
  ['src-main/features/kv/service/x.ts', 'yaml'],
  ['src-main/features/kv/model/x.ts', '../service/entries.ts'],
  ['src-main/features/kv/contract/x.ts', 'ws'],
  ['src-main/features/kv/contract/x.ts', '#broker/cluster/link/link.ts'],
  ['src-main/features/kv/service/x.ts', 'electron'],
  ['src-main/features/kv/service/x.ts', '../cli/kv.ts'],
  ['src-main/features/stream/service/x.ts', '#features/cluster/service/lab-service.ts'],
  ['src-main/features/fault/service/x.ts', '#features/design/model/design.ts'],
  ['src-main/features/design/cli/x.ts', '#features/teaching/cli/lesson.ts'],
  ['src-main/platform/rpc/x.ts', '#features/target/service/target.ts'],
  ['src-main/platform/workspace/x.ts', '#features/stream/model/stream.ts'],
  ['src-main/features/stream/model/x.ts', '#features/kv/model/kv-key.ts'],
  ['src-main/features/stream/cli/x.ts', '#features/cluster/cli/status.ts'],
  ['src-main/features/canvas/model/x.ts', '#features/import/model/index.ts'],
  ['src-renderer/features/design/x.ts', '#renderer/features/play/play-state.ts'],
  ['src-main/core/x.ts', '../web/main.ts'],
  ['src-main/web/x.ts', 'electron'],
  ['src-main/desktop/x.ts', '#cli/main.ts'],
  ['src-main/preload/x.ts', 'ws'],
  ['src-renderer/ui/x.ts', '#renderer/state/route.ts'],
  ['src-renderer/app/x.ts', 'node:fs'],
  ['src-renderer/app/x.ts', '#features/kv/service/entries.ts'],
  ['src-renderer/app/x.ts', '#renderer/features/design/index.ts'],
  ['src-renderer/features/timeline/x.ts', '#renderer/app/App.tsx'],
  ['src-renderer/features/timeline/x.ts', '#renderer/features/cluster/view.ts'],
  ['e2e/x.ts', '#broker/cluster/link/link.ts'],
])('%s may not import %s', (file, specifier) => {
  expect(checkImport(file, resolveImport(file, specifier))).not.toBeNull();
});
