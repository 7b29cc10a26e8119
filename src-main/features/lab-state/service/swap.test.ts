import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { DEFAULT_VERSIONS } from '#broker/cluster/server/model/server-version.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { makeMoves, SwapJournal, type Swap } from './swap.ts';

const NODES = ['n1', 'n2', 'n3'];
const settings = {
  persistence: 'persistent' as const,
  size: 3 as const,
  versions: DEFAULT_VERSIONS,
  account: null,
  access: null,
  current: null,
};

/**
 * Creates three node stores with a file that says `old`, and three replacements with a file that says `new`. Returns
 * the journal entry for swapping them.
 */
function stores(root: string): Swap {
  const at = (place: string, node: string) => join(root, place, node);
  for (const node of NODES) {
    for (const [place, text] of Object.entries({ store: 'old', next: 'new' })) {
      mkdirSync(at(place, node), { recursive: true });
      writeFileSync(join(at(place, node), 'file'), text);
    }
  }
  return {
    towards: 'forth',
    moves: [
      ...NODES.map((node) => ({ from: at('store', node), to: at('former', node) })),
      ...NODES.map((node) => ({ from: at('next', node), to: at('store', node) })),
    ],
    kept: [],
    settings: { before: settings, after: settings },
  };
}

/** What the three stores contain: `old`, `new` or `nothing`. Different contents are joined with "and". */
function held(root: string, place = 'store'): string {
  const words = NODES.map((node) => {
    const file = join(root, place, node, 'file');
    return existsSync(file) ? readFileSync(file, 'utf8') : 'nothing';
  });
  return [...new Set(words)].join(' and ');
}

/** Returns a hook for `makeMoves` that simulates a crash by throwing after `done` renames. */
function endsAfter(done: number): () => void {
  let renames = 0;
  return () => {
    if (renames++ === done) throw new Error('killed');
  };
}

const crashes = [0, 1, 2, 3, 4, 5];

test.each(crashes)('a swap that is killed after %i renames is finished at the next start', async (done) => {
  using folder = tempFolder();
  const swap = stores(folder.path);
  const journal = new SwapJournal(join(folder.path, 'swap.json'));
  await journal.write(swap);
  await expect(makeMoves(swap, endsAfter(done))).rejects.toThrow('killed');

  const found = journal.read();
  await makeMoves(found!);

  expect([held(folder.path), held(folder.path, 'former')]).toEqual(['new', 'old']);
});

test.each(crashes.flatMap((forth) => crashes.map((back) => [forth, back] as const)))(
  'returns to the old stores after %i renames, even if the return is killed after %i',
  async (forth, back) => {
    using folder = tempFolder();
    const swap = stores(folder.path);
    await makeMoves(swap, endsAfter(forth)).catch(() => {});
    const returning: Swap = { ...swap, towards: 'back' };
    await makeMoves(returning, endsAfter(back)).catch(() => {});

    await makeMoves(returning);

    expect(held(folder.path)).toBe('old');
    expect(held(folder.path, 'next')).toBe('new');
  },
);

test('does not swap the stores again once the servers run with the new ones', async () => {
  using folder = tempFolder();
  const swap = stores(folder.path);
  await makeMoves(swap);

  await makeMoves({ ...swap, towards: 'settle' });

  expect(held(folder.path)).toBe('new');
});

test('ignores a journal that was not written completely', async () => {
  using folder = tempFolder();
  const file = join(folder.path, 'swap.json');
  const journal = new SwapJournal(file);
  writeFileSync(`${file}.part`, '{"towards":');

  expect(journal.read()).toBeNull();
});
