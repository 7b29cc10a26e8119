import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import type { BaseWindow, OpenDialogOptions } from 'electron';
import type { Screen } from '../../../scripts/desktop/screen.ts';
import { Boxes } from '../../desktop/boxes.ts';
import { DesktopApp } from '../../desktop/desktop-app.ts';
import { expect, NO_SERVER, test } from '../../desktop/fixtures.ts';
import { Lab } from '../../lab.ts';
import { App } from '../../pages/app.ts';
import { savedFile } from '../../pages/saved-file.ts';

const SHOP = '# Ours\nversion: 1\nname: shop\nsubjects:\n  - subject: shop.order\n    kind: event\n';

/**
 * Opens the system's dialog with `keys`, and chooses a path in it. The dialog starts at that path, because it completes
 * a typed path at random, and takes a pasted one later than the next key.
 */
async function choose(page: Page, user: Screen, { keys, title, path }: Record<'keys' | 'title' | 'path', string>) {
  const desktop = DesktopApp.of(page) as DesktopApp;
  await desktop.evaluate(({ dialog }, defaultPath) => {
    const show = dialog.showOpenDialog.bind(dialog);
    dialog.showOpenDialog = (async (window: BaseWindow, options: OpenDialogOptions) => {
      const result = await show(window, { ...options, defaultPath });
      Object.assign(globalThis, { chosen: result.filePaths });
      return result;
    }) as typeof show;
  }, path);
  const chosen = () => desktop.evaluate(() => (globalThis as { chosen?: string[] }).chosen);

  await user.press(keys);
  await user.focused(new RegExp(`^${title}$`));
  // The button is off until the dialog has read the folder.
  await expect(async () => {
    await user.press('alt+o');
    await expect.poll(chosen, { timeout: 3_000 }).toBeDefined();
  }).toPass();
  expect(await chosen()).toEqual([path]);
}

test('a design opens in place: an edit goes to the file, and a change of the file shows', async ({
  startApp,
  user,
  lab,
}) => {
  const file = join(lab.workspace, 'Our Shop.yml');
  await writeFile(file, SHOP);
  const page = await (await startApp({ env: NO_SERVER })).window();
  await user.focused(/^Cluster/);

  await choose(page, user, { keys: 'ctrl+o', title: 'Open a file', path: file });
  await expect(page).toHaveURL(/\/designer\/our-shop/);
  await page.getByRole('radio', { name: 'Text' }).click();
  const text = page.getByRole('main').locator('.cm-content');

  await writeFile(file, SHOP.replace('shop.order', 'shop.basket'));
  await expect(text).toContainText('shop.basket');
  await text.press('Control+End');
  await page.keyboard.type('# mine');
  await expect.poll(() => readFile(file, 'utf8')).toMatch(/^# Ours[^]*shop.basket[^]*# mine/);
  expect(await readdir(join(lab.workspace, 'designs'))).not.toContain('our-shop.yaml');

  await page.getByRole('radio', { name: 'Table' }).click();
  await writeFile(file, `${SHOP}<<<<<<< HEAD\n`);
  await expect(page.getByText('You see its last valid state.')).toBeVisible();
  await rm(file);
  await expect(page.getByText('The file of our-shop is gone')).toBeVisible();
  await expect(page.getByRole('button', { name: /^our-shop, not saved/ })).toBeVisible();

  await test.step('an edit that could not be saved outlasts a visit to another design', async () => {
    await page.getByRole('radio', { name: 'Text' }).click();
    await text.press('Control+End');
    await page.keyboard.type('# unsaved');
    await writeFile(file, `${SHOP}# theirs\n`);
    await expect(page.getByRole('button', { name: 'Reload file' })).toBeVisible();
    const other = join(lab.workspace, 'other.yaml');
    await writeFile(other, SHOP);
    await DesktopApp.of(page)?.startAgain(other);
    await expect(page.getByRole('button', { name: /^other, saved/ })).toBeVisible();
    await page.goBack();
    await expect(text).toContainText('# unsaved');
    await page.getByRole('button', { name: 'Reload file' }).click();
    await expect(text).toContainText('# theirs');
  });
});

test('files and links open in their screens, and a link changes nothing', async ({ startApp, lab }) => {
  const [design, experiment] = [join(lab.workspace, 'shop.yaml'), join(lab.workspace, 'my-kill.yaml')];
  await writeFile(design, SHOP);
  await writeFile(experiment, 'name: My kill\nhypothesis: It holds.\n');
  const desktop = await startApp({ env: NO_SERVER, opened: [design] });
  const page = await desktop.window();
  await expect(page).toHaveURL(/\/designer\/shop/);

  await desktop.startAgain(experiment);
  await expect(page).toHaveURL(/\/lab\/workspace\/my-kill\.yaml/);
  await writeFile(experiment, 'name: My kill\nhypothesis: It breaks.\n');
  await expect(new App(page).lab.editor).toContainText('It breaks.');
  await test.step('saving asks before it replaces a change on disk', async () => {
    await new App(page).lab.editor.press('Control+End');
    await page.keyboard.type('# mine');
    await writeFile(experiment, 'name: My kill\nhypothesis: It bends.\n');
    await expect(page.getByRole('button', { name: 'Save …' })).toBeVisible();
    await page.keyboard.press('Control+s');
    await page.getByRole('button', { name: 'Discard my changes' }).click();
    await expect(new App(page).lab.editor).toContainText('It bends.');
    await new App(page).lab.editor.press('Control+End');
    await page.keyboard.type('# mine');
    await page.keyboard.press('Control+s');
    await expect.poll(() => readFile(experiment, 'utf8')).toMatch(/It bends.\s+# mine/);
  });
  await desktop.startAgain('jetlab://open/kv');
  await expect(page.getByRole('main', { name: 'KV' })).toBeVisible();
  await desktop.startAgain('jetlab://open/lab.reset');
  await expect(page.getByText('Jetlab has no such screen')).toBeVisible();
  await expect(page).toHaveURL(/\/kv$/);
});

test('a file is saved through a titled dialog, and is called saved only when it is', async ({
  startApp,
  user,
  opener,
  lab,
}) => {
  const design = join(lab.workspace, 'shop.yaml');
  await writeFile(design, SHOP);
  const page = await (await startApp({ env: { ...NO_SERVER, ...opener.env }, opened: [design] })).window();
  await mkdir(lab.downloads);
  const savePicture = async () => {
    await page.getByRole('button', { name: 'Save the map' }).click();
    await page.getByRole('menuitem', { name: 'PNG' }).first().click();
  };

  await savePicture();
  await user.focused(/^Save shop.*\.png$/);
  await user.press('Escape');
  await user.focused(/Jetlab$/);
  const { path, name } = await savedFile(page, lab, savePicture);

  expect((await readFile(path)).toString('latin1', 1, 4)).toBe('PNG');
  expect(await readdir(lab.downloads)).toEqual([name]);
  await page.getByRole('button', { name: 'Show in folder' }).click();
  await expect.poll(opener.opened).toEqual([lab.downloads]);

  await test.step('a file of that name is replaced only after a question', async () => {
    await writeFile(path, 'mine');
    const desktop = DesktopApp.of(page) as DesktopApp;
    const boxes = await Boxes.of(desktop, user);
    await desktop.save(savePicture, lab.downloads);
    await expect.poll(() => boxes.open()).toHaveLength(1);
    expect(await readFile(path, 'utf8')).toBe('mine');
    expect(await boxes.answer('Replace')).toContain(`Replace ${name}?`);
    await expect.poll(async () => (await readFile(path)).toString('latin1', 1, 4)).toBe('PNG');
  });
});

test('a folder becomes a project with a window of its own', async ({ startApp, user, lab }) => {
  const folder = join(lab.workspace, 'work/bakery');
  await mkdir(folder, { recursive: true });
  const page = await (await startApp({ env: NO_SERVER })).window();
  await user.focused(/^Cluster/);

  await choose(page, user, { keys: 'ctrl+shift+d', title: 'Open a folder', path: folder });
  await page.getByRole('button', { name: 'Create jetlab.yaml' }).click();

  await expect.poll(() => readdir(folder)).toContain('jetlab.yaml');
  await user.focused(/bakery · Jetlab$/);
  const [id = ''] = await readdir(join(lab.workspace, 'projects'));
  await new Lab({ workspace: join(lab.workspace, 'projects', id), firstPort: lab.firstPort }).jetlab('down');
  await expect.poll(() => user.windows('bakery')).toEqual([]);
  await new App(page).command('open recent');
  await expect(page.getByRole('dialog').getByText('bakery').first()).toBeVisible();
});

test('the start at login opens the project on its last screen', async ({ startApp, user, lab }) => {
  const folder = join(lab.workspace, 'work/bakery');
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, 'jetlab.yaml'), 'jetlab: project\n');
  const env = { ...NO_SERVER, HOME: lab.workspace };
  const first = await startApp({ env, args: [], cwd: folder });
  const app = new App(await first.window());
  await app.open('Settings');
  await app.page.getByRole('switch', { name: 'Open at login' }).press('Space');
  await expect(app.page.getByRole('switch', { name: 'Open at login' })).toBeChecked();
  await app.open('Learn');
  await first.quit();

  const entry = await readFile(join(lab.workspace, 'config/autostart/jetlab.desktop'), 'utf8');
  const [, workspace = ''] = /"--workspace" "(.+?)"/.exec(entry) ?? [];
  await startApp({ env, args: ['--workspace', workspace] });

  await user.focused(/^Learn · bakery · Jetlab$/);
});
