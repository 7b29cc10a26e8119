import { join } from 'node:path';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { nextTurn } from '#basics/node/wait/turns.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { readYamlFile } from './read-yaml-file.ts';
import { YamlStore } from './yaml-store.ts';

const ITEMS = 3_000;

/** A store with one long file, which `load` has begun to parse. */
async function loadingStore(dir: string) {
  const checked = { times: 0 };
  const store = new YamlStore({
    shipped: 'course',
    dirs: { course: join(dir, 'none'), workspace: dir },
    parse(syntax) {
      checked.times += 1;
      return readYamlFile(syntax, z.array(z.string()), () => []);
    },
    unknown: () => expect.unreachable(),
  });
  store.save('long.yaml', '- old\n'.repeat(ITEMS));
  const loaded = store.load();
  await nextTurn();
  return { store, loaded, checked };
}

test('a file that is listed while it is loaded is whole, and is checked once', async () => {
  using folder = tempFolder();
  const { store, loaded, checked } = await loadingStore(folder.path);

  expect(store.list()[0]?.file).toHaveLength(ITEMS);
  await loaded;

  expect(store.list()[0]?.file).toHaveLength(ITEMS);
  expect(checked.times).toBe(1);
});

test('a file that is saved while it is loaded is listed with its new text', async () => {
  using folder = tempFolder();
  const { store, loaded } = await loadingStore(folder.path);

  store.save('long.yaml', '- new\n');
  await loaded;

  expect(store.list()[0]?.file).toEqual(['new']);
});
