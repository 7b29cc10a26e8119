import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from '../../fixtures.ts';
import { replaceText } from '../../pages/replace-text.ts';

test('a lecture is edited by keys alone, and does not replace another one that has its id', async ({ app, lab }) => {
  const { page } = app;
  const button = (name: string) => page.getByRole('main').getByRole('button', { name, exact: true });
  const open = page.getByRole('navigation', { name: 'Lectures' }).locator('[aria-current]');
  const fileOf = (id: string) => readFile(join(lab.workspace, 'lectures', `${id}.yaml`), 'utf8');
  await app.open('Learn');
  await page.getByRole('link', { name: /^Lectures/ }).press('Enter');
  for (const title of ['My lecture', 'My lecture (2)']) {
    await button('New lecture').press('Enter');
    await expect(open).toContainText(title);
  }

  await open.press('ArrowUp');
  await expect(page).toHaveURL(/my-lecture$/);
  await expect(open).toBeFocused();

  await button('Edit the text').press('Enter');
  await app.lab.editor.press('ControlOrMeta+End');
  await page.keyboard.type('# mine');
  await expect(open).toContainText('changed');
  await button('Save').press('Enter');
  await expect(open).not.toContainText('changed');
  await expect(button('Save')).toBeFocused();
  const saved = await fileOf('my-lecture');
  expect(saved).toMatch(/# mine$/);

  await replaceText(app.lab.editor, saved.replace('id: my-lecture', 'id: my-lecture-2'));
  await button('Save').press('Enter');
  await expect(page.getByText('A lecture with the id my-lecture-2 already exists.').first()).toBeVisible();
  expect(await fileOf('my-lecture-2')).not.toContain('# mine');

  await button('Discard changes').press('Enter');
  await expect(app.lab.editor).toBeFocused();
  await expect(open).not.toContainText('changed');
});
