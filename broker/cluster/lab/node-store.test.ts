import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { NodeStore, settleStore } from './node-store.ts';

let lab: string;
let dir: string;
let store: NodeStore;

beforeEach(() => {
  lab = mkdtempSync(join(tmpdir(), 'jetlab-store-'));
  dir = join(lab, 'n1', 'store');
  store = new NodeStore({ node: 'n1', lab, dir, account: 'LAB' });
});
afterEach(() => rmSync(lab, { recursive: true, force: true }));

/**
 * Writes files into the store. A name without a slash, such as `1.blk`, goes into the `msgs` folder of the stream
 * ORDERS. Other names are paths relative to the store.
 */
function put(files: Record<string, string>): void {
  for (const [name, text] of Object.entries(files)) {
    const path = name.includes('/') ? join(dir, name) : join(messages(), name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
}

const messages = (): string => join(dir, 'jetstream', 'LAB', 'streams', 'ORDERS', 'msgs');

describe('wipe', () => {
  test('removes the store folder and nothing else', async () => {
    put({ '1.blk': 'one' });
    writeFileSync(join(lab, 'n1', 'nats.log'), 'kept');

    await store.wipe();

    expect(readdirSync(join(lab, 'n1'))).toEqual(['nats.log']);
  });

  test('does nothing when there is no store', async () => {
    mkdirSync(join(lab, 'n1'));

    await expect(store.wipe()).resolves.toBeUndefined();
  });
});

describe('outside the lab', () => {
  let outside: string;
  beforeEach(() => {
    outside = mkdtempSync(join(tmpdir(), 'jetlab-outside-'));
    mkdirSync(join(outside, 'jetstream', 'LAB', 'streams', 'ORDERS', 'msgs'), { recursive: true });
    writeFileSync(join(outside, 'jetstream', 'LAB', 'streams', 'ORDERS', 'msgs', '1.blk'), 'precious');
    mkdirSync(join(lab, 'n1'));
  });
  afterEach(() => rmSync(outside, { recursive: true }));

  test.each([
    ['wipe', (s: NodeStore) => s.wipe()],
    ['copy', (s: NodeStore) => s.keepCopy()],
    ['size', (s: NodeStore) => s.size()],
    ['blocks', (s: NodeStore) => s.blocks('ORDERS')],
    ['flip', (s: NodeStore) => s.flip('ORDERS', '1.blk', 0)],
    ['truncate', (s: NodeStore) => s.truncate('ORDERS', '1.blk', 0)],
    ['delete', (s: NodeStore) => s.delete('ORDERS', '1.blk')],
  ])('refuses "%s" outside the lab, also through a symbolic link', async (_, run) => {
    symlinkSync(outside, dir, 'junction');
    const refused = { code: 'store-outside-lab' };

    await expect(run(store)).rejects.toMatchObject(refused);
    await expect(run(new NodeStore({ node: 'n1', lab, dir: outside, account: 'LAB' }))).rejects.toMatchObject(refused);

    expect(readFileSync(join(outside, 'jetstream', 'LAB', 'streams', 'ORDERS', 'msgs', '1.blk'), 'utf8')).toBe(
      'precious',
    );
  });

  test('a roll-back does not follow a symbolic link', async () => {
    symlinkSync(outside, `${dir}.copy`, 'junction');

    await expect(store.rollBack()).rejects.toMatchObject({ code: 'store-outside-lab' });
  });

  test.each(['../../../..', '..', '.', 'ORDERS/../ORDERS', ''])('finds no stream for the name %j', async (stream) => {
    put({ '1.blk': 'one' });

    await expect(store.blocks(stream)).rejects.toMatchObject({
      code: 'stream-not-on-node',
      details: { known: ['ORDERS'] },
    });
  });

  test.each(['../../1.blk', '2.blk', 'index.db', ''])('finds no block for the name %j', async (block) => {
    put({ '1.blk': 'one', 'index.db': 'kept' });

    await expect(store.delete('ORDERS', block)).rejects.toThrow('no block');
    expect(readdirSync(messages()).sort()).toEqual(['1.blk', 'index.db']);
  });
});

describe('copy and roll back', () => {
  test('a roll-back restores exactly the files of the copy', async () => {
    put({ '1.blk': 'old', '2.blk': 'old too' });
    expect(await store.keepCopy()).toEqual({ files: 2, bytes: 10 });
    put({ '1.blk': 'new', '3.blk': 'newer' });

    await store.rollBack();

    expect(readdirSync(messages()).sort()).toEqual(['1.blk', '2.blk']);
    expect(readFileSync(join(messages(), '1.blk'), 'utf8')).toBe('old');
    expect(readdirSync(join(lab, 'n1')).sort()).toEqual(['store', 'store.copy']);
  });

  test('a later copy replaces the first, and the store can be rolled back to it twice', async () => {
    put({ '1.blk': 'first' });
    await store.keepCopy();
    put({ '1.blk': 'second' });
    await store.keepCopy();
    for (const change of ['third', 'fourth']) {
      put({ '1.blk': change });
      await store.rollBack();
      expect(readFileSync(join(messages(), '1.blk'), 'utf8')).toBe('second');
    }
  });

  test('a wiped disk can be rolled back to its copy', async () => {
    put({ '1.blk': 'old' });
    await store.keepCopy();
    await store.wipe();

    await store.rollBack();

    expect(await store.size()).toEqual({ files: 1, bytes: 3 });
  });

  test('refuses a roll-back without a copy', async () => {
    put({ '1.blk': 'old' });

    await expect(store.rollBack()).rejects.toMatchObject({ code: 'no-disk-copy' });
  });
});

describe('cleanup after a process that ended midway', () => {
  test.each<{ when: string; leave(): void; text: string | null }>([
    { when: 'while a roll-back copied files', leave: () => put({ '../store.new/half': 'x' }), text: 'now' },
    { when: 'between the two renames of a roll-back', leave: () => renameSync(dir, `${dir}.old`), text: 'now' },
    { when: 'before a roll-back deleted the old store', leave: () => put({ '../store.old/1': 'x' }), text: 'now' },
    { when: 'while it made a copy', leave: () => put({ '../store.copy.new/1': 'x' }), text: 'now' },
    { when: 'while it deleted a wiped store', leave: () => renameSync(dir, `${dir}.gone`), text: null },
  ])('leaves only a complete store, or none, when the process ended $when', async ({ leave, text }) => {
    put({ '1.blk': 'now' });
    leave();

    await settleStore(dir);

    const block = join(messages(), '1.blk');
    expect(existsSync(block) ? readFileSync(block, 'utf8') : null).toBe(text);
    expect(readdirSync(join(lab, 'n1'))).toEqual(text === null ? [] : ['store']);
  });

  test('keeps the copy', async () => {
    put({ '1.blk': 'now' });
    await store.keepCopy();

    await settleStore(dir);

    expect(readdirSync(join(lab, 'n1')).sort()).toEqual(['store', 'store.copy']);
  });
});

describe('damage', () => {
  test('lists the blocks that have messages, sorted by number', async () => {
    put({ '10.blk': 'ten', '9.blk': 'nine', '11.blk': '', 'index.db': 'x', '9.blk.tmp': 'x' });

    expect(await store.blocks('ORDERS')).toEqual([
      { name: '9.blk', bytes: 4 },
      { name: '10.blk', bytes: 3 },
    ]);
  });

  test('a flip changes exactly one byte', async () => {
    put({ '1.blk': 'abcdef', '2.blk': 'abcdef' });

    expect(await store.flip('ORDERS', '1.blk', 2)).toEqual({ before: 0x63, after: 0x9c });

    const bytes = readFileSync(join(messages(), '1.blk'));
    expect([...bytes]).toEqual([0x61, 0x62, 0x9c, 0x64, 0x65, 0x66]);
    expect(readFileSync(join(messages(), '2.blk'), 'utf8')).toBe('abcdef');
  });

  test('truncates one block and deletes another', async () => {
    put({ '1.blk': 'abcdef', '2.blk': 'abcdef' });

    expect(await store.truncate('ORDERS', '1.blk', 2)).toBe(2);
    await store.delete('ORDERS', '2.blk');

    expect(await store.blocks('ORDERS')).toEqual([{ name: '1.blk', bytes: 2 }]);
  });
});
