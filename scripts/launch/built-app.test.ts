import { mkdir, mkdtemp, readFile, rm, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { isBuilt } from './build-record.ts';
import { BuildFailed, ensureBuilt } from './built-app.ts';

/**
 * A script that stands in for electron-vite. It writes the build records in the same way as electron.vite.config.ts.
 */
const builder = `
  const { recordBuild } = await import(${JSON.stringify(join(import.meta.dirname, 'build-record.ts'))});
  const fs = await import('node:fs');
  const { begin, end } = recordBuild(process.cwd());
  begin.buildStart();
  fs.appendFileSync('builds', 'x');
  await new Promise((resolve) => setTimeout(resolve, 200));
  end.writeBundle();`;

test('an app is built as long as its sources are as they were', async () => {
  await using place = await checkout();
  await place.builder(builder);
  const before = isBuilt(place.root);
  await ensureBuilt(place.root);
  const built = isBuilt(place.root);
  await place.write('broker/cluster/link/link.test.ts');
  await place.write('broker/cluster/link/README.md');
  await place.write('broker/.tsbuildinfo');
  const withTests = isBuilt(place.root);
  // An older mtime, as after `cp -p`, counts as a change too.
  await utimes(join(place.root, 'src-renderer/ui/Button.tsx'), 100, 100);
  const edited = isBuilt(place.root);
  await ensureBuilt(place.root);
  const again = isBuilt(place.root);
  await place.write('broker/link/cut.ts');
  const added = isBuilt(place.root);

  expect({ before, built, withTests, edited, again, added }).toEqual({
    before: false,
    built: true,
    withTests: true,
    edited: false,
    again: true,
    added: false,
  });
});

test('two starts at the same time build the app only once', async () => {
  await using place = await checkout();
  await place.builder(builder);

  await Promise.all([ensureBuilt(place.root), ensureBuilt(place.root)]);

  expect(await readFile(join(place.root, 'builds'), 'utf8')).toBe('x');
});

test('what is changed during a build is built again', async () => {
  await using place = await checkout();
  await place.builder(`${builder} fs.writeFileSync('broker/index.ts', 'export {}');`);

  await ensureBuilt(place.root);

  expect(isBuilt(place.root)).toBe(false);
});

test('a failed build reports the output of the builder, and the next start tries again', async () => {
  await using place = await checkout();
  await place.builder(`console.error('cannot resolve ./x.ts'); process.exit(1);`);

  await expect(ensureBuilt(place.root)).rejects.toThrow('cannot resolve ./x.ts');
  await expect(ensureBuilt(place.root)).rejects.toThrow(BuildFailed);
});

async function checkout() {
  const root = await mkdtemp(join(tmpdir(), 'jetlab build '));
  const place = {
    root,
    async write(file: string) {
      await mkdir(dirname(join(root, file)), { recursive: true });
      await writeFile(join(root, file), '');
    },
    /** Installs `script` as the checkout's electron-vite. */
    async builder(script: string) {
      const folder = join(root, 'node_modules/electron-vite');
      await mkdir(folder, { recursive: true });
      await writeFile(join(folder, 'package.json'), JSON.stringify({ bin: 'build.mjs' }));
      await writeFile(join(folder, 'build.mjs'), script);
    },
    [Symbol.asyncDispose]: () => rm(root, { recursive: true, force: true }),
  };
  for (const file of ['broker/index.ts', 'src-renderer/ui/Button.tsx', 'package.json']) await place.write(file);
  return place;
}
