import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { findProject, linkProject, PROJECT_FILE, projectWorkspace } from './project-folder.ts';

afterEach(() => vi.restoreAllMocks());

/**
 * Creates two project folders whose names differ only in letter case, `Shop` and `shop`, and a folder for user data.
 */
function twoSpellings() {
  const temp = tempFolder();
  const root = realpathSync(temp.path);
  const [upper, lower] = [join(root, 'Shop'), join(root, 'shop')];
  for (const folder of [upper, lower]) mkdirSync(folder);
  return {
    root,
    upper,
    lower,
    workspaceOf: (folder: string) => projectWorkspace(join(root, 'data'), join(folder, PROJECT_FILE)),
    /**
     * Simulates Windows, where `realpathSync.native` returns `Shop` for both folders. Plain `realpathSync` keeps the
     * letter case that it is given.
     */
    ignoreCase: () => vi.spyOn(realpathSync, 'native').mockImplementation((path) => String(path).replace(lower, upper)),
    [Symbol.dispose]: () => temp[Symbol.dispose](),
  };
}

describe.runIf(process.platform === 'linux')('the workspace of a project', () => {
  test('is one for all spellings of a folder', () => {
    using disk = twoSpellings();
    disk.ignoreCase();

    expect(disk.workspaceOf(disk.lower)).toBe(disk.workspaceOf(disk.upper));
    expect(basename(disk.workspaceOf(disk.lower))).toMatch(/^Shop-[0-9a-f]{8}$/);
  });

  test('is still found, by every spelling, under the name of the spelling that made it', () => {
    using disk = twoSpellings();
    const existing = disk.workspaceOf(disk.lower);
    linkProject(existing, join(disk.lower, PROJECT_FILE));
    disk.ignoreCase();

    expect([disk.workspaceOf(disk.lower), disk.workspaceOf(disk.upper)]).toEqual([existing, existing]);
  });

  test('is that of the spelling on the disk if two spellings have one', () => {
    using disk = twoSpellings();
    const onDisk = disk.workspaceOf(disk.upper);
    for (const folder of [disk.upper, disk.lower]) linkProject(disk.workspaceOf(folder), join(folder, PROJECT_FILE));
    disk.ignoreCase();

    expect([disk.workspaceOf(disk.lower), disk.workspaceOf(disk.upper)]).toEqual([onDisk, onDisk]);
  });

  test('is not shared by two folders that differ only in their letters, but by a link to the folder', () => {
    using disk = twoSpellings();
    const existing = disk.workspaceOf(disk.lower);
    linkProject(existing, join(disk.lower, PROJECT_FILE));
    symlinkSync(disk.lower, join(disk.root, 'link'));

    expect(disk.workspaceOf(disk.upper)).not.toBe(existing);
    expect(disk.workspaceOf(join(disk.root, 'link'))).toBe(existing);
  });

  test('keeps its name on a drive for which the system cannot resolve paths', () => {
    using disk = twoSpellings();
    const usual = disk.workspaceOf(disk.lower);
    vi.spyOn(realpathSync, 'native').mockImplementation(() => {
      throw new Error('EISDIR');
    });

    expect(disk.workspaceOf(disk.lower)).toBe(usual);
  });
});

test.each([
  ['jetlab: project\nname: a', true],
  ['# Our lab\n---\n  jetlab: project\n  name: a', true],
  ['name: a\njetlab: Project', true],
  ['{\n  "jetlab": "project"\n}', true],
  ['tools:\n  jetlab: project', false],
  ['# jetlab: project\nname: a', false],
])('%j is a project with any line end: %s', (text, isProject) => {
  using folder = tempFolder();
  const file = join(folder.path, PROJECT_FILE);

  for (const end of ['\n', '\r\n', '\r']) {
    writeFileSync(file, text.replaceAll('\n', end));

    expect(findProject(folder.path)).toBe(isProject ? file : null);
  }
});
