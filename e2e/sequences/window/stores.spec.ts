import { setTimeout as delay } from 'node:timers/promises';
import { jetstreamManager } from '@nats-io/jetstream';
import { Kvm, type KV } from '@nats-io/kv';
import { Objm, type ObjectStore } from '@nats-io/obj';
import { expect } from '../../fixtures.ts';
import { hold } from '../../pages/hold.ts';
import type { Dice } from '../sequence.ts';
import type { Shown } from './shown.ts';
import { testSequences, type Desk } from './window-sequences.ts';

const READ_MS = 3_000;
const KEYS = ['alpha', 'beta', 'gamma'];
const NAMES = ['a.txt', 'b.txt', 'c.txt'];

interface World extends Desk {
  kv: KV;
  objects: ObjectStore;
  /** Returns a text that no key or object has had. */
  fresh(): string;
}

async function keysOf({ kv }: World): Promise<Map<string, string>> {
  const entries = await Promise.all(KEYS.map((key) => kv.get(key)));
  return new Map(entries.flatMap((entry) => (entry?.operation === 'PUT' ? [[entry.key, entry.string()]] : [])));
}

/** The official client waits for ever if the object is replaced between its reads of the name and of the chunks. */
async function blobOf(objects: ObjectStore, name: string): Promise<Uint8Array | null> {
  const blob = await Promise.race([objects.getBlob(name).catch(() => null), delay(READ_MS, undefined, { ref: false })]);
  return blob === undefined ? blobOf(objects, name) : blob;
}

async function objectsOf({ objects }: World): Promise<Map<string, string>> {
  const blobs = await Promise.all(NAMES.map(async (name) => [name, await blobOf(objects, name)] as const));
  return new Map(blobs.flatMap(([name, blob]) => (blob ? [[name, Buffer.from(blob).toString()]] : [])));
}

const createKv = ({ client }: Desk) => new Kvm(client).create('settings', { history: 5, replicas: 3 });
const createObjects = ({ client }: Desk) => new Objm(client).create('files', { replicas: 3 });
const inspector = ({ app }: World) => app.page.getByRole('complementary', { name: /^Object / });

async function selectKey(world: World, { pick, tell }: Dice): Promise<string> {
  const key = pick([...(await keysOf(world)).keys()]);
  tell(`select ${key}`);
  if (!world.app.page.url().includes('/kv/settings')) await world.go('/kv/settings');
  await world.app.kv.row(key).click();
  await expect(world.app.kv.value).toContainText((await keysOf(world)).get(key) ?? '');
  return key;
}

async function selectObject(world: World, { pick, tell }: Dice): Promise<string> {
  const name = pick([...(await objectsOf(world)).keys()]);
  tell(`select ${name}`);
  if (!world.app.page.url().includes('/objects/files')) await world.go('/objects/files');
  await world.app.page.getByRole('grid', { name: 'Objects of files' }).getByText(name).click();
  await expect(inspector(world)).toContainText((await objectsOf(world)).get(name) ?? '');
  return name;
}

const putKey = (world: World, { pick, tell }: Dice) => {
  const key = pick(KEYS);
  tell(`the client puts ${key}`);
  return world.kv.put(key, world.fresh());
};
const putObject = (world: World, { pick, tell }: Dice) => {
  const name = pick(NAMES);
  tell(`the client puts ${name}`);
  return world.objects.putBlob({ name }, Buffer.from(world.fresh()));
};

const actions: Record<string, (world: World, dice: Dice) => unknown> = {
  putKey,
  putKeyAgain: putKey,
  async removeKey(world, { pick, tell }) {
    const [key, how] = [pick([...(await keysOf(world)).keys()]), pick(['delete', 'purge'] as const)];
    tell(`the client calls ${how} on ${key}`);
    await world.kv[how](key);
  },
  async emptyBucket(world, { pick, tell }) {
    const { streams } = await jetstreamManager(world.client);
    const stream = world.app.page.url().includes('/kv') ? 'KV_settings' : 'OBJ_files';
    const how = pick(['purges', 'deletes and creates']);
    tell(`the client ${how} ${stream}`);
    if (how === 'purges') return streams.purge(stream);
    await streams.delete(stream);
    return stream === 'OBJ_files' ? createObjects(world) : createKv(world);
  },
  selectKey,
  async putHere(world, dice) {
    const [key, value] = [await selectKey(world, dice), world.fresh()];
    dice.tell('  put another value');
    await world.app.kv.write(value);
    await world.app.kv.putValue();
    await expect.poll(async () => (await keysOf(world)).get(key)).toBe(value);
  },
  async removeKeyHere(world, dice) {
    const { page, kv } = world.app;
    const before = await keysOf(world);
    const key = await selectKey(world, dice);
    const how = dice.pick(['delete', 'delete and undo', 'purge']);
    dice.tell(`  ${how}`);
    // The buttons move down when the history arrives.
    await expect(kv.history).toContainText(new RegExp(`Put\\s*${(await world.kv.get(key))?.revision}.*current`));
    if (how === 'purge') await hold(page, kv.history.getByRole('button', { name: 'Purge' }));
    else await kv.history.getByRole('button', { name: 'Delete' }).click();
    await expect.poll(async () => (await keysOf(world)).has(key)).toBe(false);
    if (how !== 'delete and undo') return;
    await expect(kv.row(key)).toBeHidden();
    await page.getByRole('region', { name: 'Notifications' }).getByRole('button', { name: 'Undo' }).last().click();
    await expect.poll(() => keysOf(world)).toEqual(before);
  },

  putObject,
  putObjectAgain: putObject,
  async changeObject(world, { pick, tell }) {
    const present = await objectsOf(world);
    const name = pick([...present.keys()]);
    const to = pick([null, ...NAMES.filter((other) => !present.has(other))]);
    tell(to === null ? `the client deletes ${name}` : `the client renames ${name} to ${to}`);
    await (to === null ? world.objects.delete(name) : world.objects.update(name, { name: to }));
  },
  selectObject,
  async upload(world, { pick, tell }) {
    const { page } = world.app;
    const [name, text] = [pick(NAMES), world.fresh()];
    tell(`upload ${name}`);
    await world.go('/objects/files');
    await page.getByLabel('Files to upload').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^(Upload|Replace)/ })
      .last()
      .click();
    await expect.poll(async () => (await objectsOf(world)).get(name)).toBe(text);
  },
  async changeObjectHere(world, dice) {
    const { page } = world.app;
    const wanted = await objectsOf(world);
    const name = await selectObject(world, dice);
    const how = dice.pick(['delete', 'delete and restore', ...NAMES.filter((other) => !wanted.has(other))]);
    dice.tell(`  ${how.startsWith('delete') ? how : `rename to ${how}`}`);
    const restores = page.getByRole('region', { name: 'Transfers' }).getByRole('button', { name: 'Restore' });
    const restorable = await restores.count();
    if (how.startsWith('delete')) {
      await inspector(world).getByRole('button', { name: 'Delete' }).click();
      await expect.poll(async () => (await objectsOf(world)).has(name)).toBe(false);
    } else {
      await inspector(world).getByRole('button', { name: 'Rename or edit' }).click();
      await page.getByRole('dialog').getByRole('textbox', { name: 'Name' }).fill(how);
      await page.getByRole('button', { name: `Save ${name}` }).click();
      wanted.set(how, wanted.get(name) ?? '');
    }
    if (how === 'delete and restore') {
      await expect(restores).toHaveCount(restorable + 1);
      await expect(restores.first()).toBeInViewport();
      await restores.first().click();
    } else wanted.delete(name);
    await expect.poll(() => objectsOf(world)).toEqual(wanted);
  },
};

async function check(world: World, { tables, trees, figures, regions }: Shown): Promise<void> {
  const shownOf = (start: string) => Object.entries(regions).find(([name]) => name.startsWith(start));
  if (world.app.page.url().includes('/kv/')) {
    const keys = await keysOf(world);
    expect(figures['Figures of settings']?.['Keys']).toBe(String(keys.size));
    expect((trees['Keys of settings'] ?? []).map((row) => row.split(' ')[0])).toEqual([...keys.keys()]);
    const [label, text = ''] = shownOf('Value of ') ?? [];
    if (label !== undefined) expect(text).toMatch(new RegExp(keys.get(label.slice(9)) ?? 'is deleted|does not exist'));
    return;
  }
  const objects = await objectsOf(world);
  expect(figures['Figures of files']?.['Objects']).toBe(String(objects.size));
  expect((tables['Objects of files'] ?? []).map((row) => `${row['Name']} ${row['Size']}`)).toEqual(
    [...objects].map(([name, text]) => `${name} ${text.length} B`),
  );
  const [label, text = ''] = shownOf('Object ') ?? [];
  if (label !== undefined) expect(text).toContain(objects.get(label.slice(7)));
}

testSequences<World>(
  'the window agrees with the servers about keys and objects',
  {
    async open(desk, dice) {
      const { streams } = await jetstreamManager(desk.client);
      for await (const name of streams.names()) await streams.delete(name);
      let count = 0;
      // JSON has colours in the editor. Each text has another size, by which the check sees that a row is the new one.
      const fresh = () => `"text${++count}${'x'.repeat(count)}"`;
      const world = { ...desk, kv: await createKv(desk), objects: await createObjects(desk), fresh };
      await Promise.all([putKey(world, dice), putObject(world, dice)]);
      await desk.go(dice.pick(['/kv/settings', '/objects/files']));
      return world;
    },
    actions,
    check,
  },
  3,
);
