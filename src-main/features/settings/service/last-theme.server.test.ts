import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { TestCore } from '#core/testing/test-core.ts';

test('a project has the theme that was chosen last, until it has one of its own', async () => {
  await using home = await TestCore.open();
  const folder = join(home.workspace, 'bakery');
  mkdirSync(folder);
  writeFileSync(join(folder, 'jetlab.yaml'), 'jetlab: project\n');
  const { workspace } = (await home.call('project.add', { folder, creates: false })) ?? expect.unreachable();
  const themeOfProject = async (choose?: 'light') => {
    await using project = await TestCore.open({ workspace });
    if (choose) await project.call('settings.update', { theme: choose });
    return project.topic('settings.value', null).value.theme;
  };

  await home.call('settings.update', { theme: 'dark' });
  expect(await themeOfProject()).toBe('dark');

  await themeOfProject('light');
  await home.call('settings.update', { theme: 'system' });
  expect(await themeOfProject()).toBe('light');
});
