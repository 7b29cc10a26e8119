import { chownSync, existsSync, lchownSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { LINE_VARIABLE } from '#features/help/model/shell-scripts.ts';
import { findWorkspace } from '#platform/workspace/paths.ts';
import { linkedProject, linkProject } from '#platform/workspace/project-folder.ts';
import { cloneShop, ENTRY } from './testing/shop.ts';

const OTHER = 54_321;
const PROJECT = "jetlab: project\nlab: { nodes: 1 }\nprograms:\n  mark: { run: 'touch ran' }\n";
// Only root can give a file to another user.
const isRoot = process.geteuid?.() === 0;

test.runIf(isRoot)("another user's jetlab.yaml above the folder runs nothing, until the user names it", async () => {
  await using user = await cloneShop();
  const [shared, below] = [join(user.home, 'shared'), join(user.home, 'shared/a/b')];
  const [file, mark] = [join(shared, 'jetlab.yaml'), join(shared, 'ran')];
  mkdirSync(below, { recursive: true });
  writeFileSync(file, PROJECT);
  chownSync(file, OTHER, OTHER);
  const jetlab = user.jetlabIn(below);

  const refused = [
    await jetlab('up', '--detach'),
    await jetlab('mcp'),
    await jetlab('mcp', '.'),
    await user.start([join(dirname(ENTRY), 'web.js'), '--no-open'], {}, below).ended,
  ];

  for (const answer of refused)
    expect(answer).toMatchObject({ code: 1, err: expect.stringMatching(/another user.*JETLAB_PROJECT/s) });
  const completed = user.start([ENTRY, 'completion', 'bash'], { [LINE_VARIABLE]: 'jetlab messages ORD' }, below);
  expect(await completed.ended).toEqual({ code: 0, out: '', err: '' });
  expect(existsSync(join(user.home, 'data'))).toBe(false);
  expect(existsSync(mark)).toBe(false);
  expect(await jetlab('mcp', shared)).toMatchObject({ code: 0 });
  expect(await jetlab('init')).toMatchObject({ code: 0 });

  await user.start([ENTRY, 'up', '--detach'], { JETLAB_PROJECT: file }, below).ended;
  await expect.poll(() => existsSync(mark)).toBe(true);
});

test.runIf(isRoot).each(['jetlab.yaml', 'between', 'target'])(
  'a project is refused if %s of its links is of another user',
  (name) => {
    using folder = tempFolder();
    writeFileSync(join(folder.path, 'target'), PROJECT);
    symlinkSync('target', join(folder.path, 'between'));
    symlinkSync('between', join(folder.path, 'jetlab.yaml'));
    expect(findWorkspace({}, folder.path).project).toBe(join(folder.path, 'jetlab.yaml'));

    lchownSync(join(folder.path, name), OTHER, OTHER);

    expect(() => findWorkspace({}, folder.path)).toThrow(expect.objectContaining({ code: 'project-of-other-user' }));
  },
);

test.runIf(isRoot)("a workspace does not take another user's file in place of its project", () => {
  using folder = tempFolder();
  const [workspace, file] = [join(folder.path, 'lab'), join(folder.path, 'jetlab.yaml')];
  writeFileSync(file, PROJECT);
  linkProject(workspace, file);

  chownSync(file, OTHER, OTHER);

  expect(linkedProject(workspace)).toBeNull();
});
