import { cp, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from '../../fixtures.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

const ROOT = join(import.meta.dirname, '../../..');

test('a user agrees to the commands, reads the output, and tries a corrected handler', async ({ app, lab }) => {
  const { page } = app;
  const [shop, workspace] = [join(lab.workspace, 'shop'), join(lab.workspace, 'projects/shop-1')];
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const edit = async (file: string, from: string | RegExp, to: string) =>
    writeFile(join(shop, file), (await readFile(join(shop, file), 'utf8')).replace(from, to));
  await cp(join(ROOT, 'docs/examples/shop'), shop, { recursive: true });
  await symlink(join(ROOT, 'node_modules'), join(shop, 'node_modules'), 'junction');
  await edit('jetlab.yaml', /^ {2}web: \{ run.*/m, '  broken: { run: node missing.mjs }');
  await mkdir(workspace, { recursive: true });
  await writeFile(join(workspace, 'project.json'), JSON.stringify({ file: join(shop, 'jetlab.yaml') }));
  const switcher = page.getByRole('button', { name: /^Local cluster/ });
  await app.ready();
  await switcher.click();
  await button('Start shop').click();
  await expect(switcher).toContainText('shop');
  await app.ready();
  await switcher.click();
  await button('Compare the lab with the project').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Create what is missing' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();

  await app.open('Cluster');
  const programs = page.getByRole('region', { name: 'Your programs' });
  await button('Start 4 programs').click();
  await expect(page.getByRole('dialog')).toContainText('node worker.mjs');
  await meetsAA(page, 'the commands of a project');
  await button('Run').click();
  await expect(programs).toContainText(/It ended with exit code 1.*Cannot find module/s);
  await programs
    .getByRole('row', { name: /^worker/ })
    .getByText('Debug')
    .click();
  await expect(page.getByRole('switch', { name: 'Debug worker' })).toBeChecked();
  await meetsAA(page, 'the programs of a project below the nodes');

  await programs.getByRole('link', { name: 'worker' }).click();
  const output = page.getByRole('region', { name: 'Output' });
  await expect(output).toContainText('Charged 10 for order first');
  await edit('worker.mjs', 'Charged', '<b>Billed');
  await button('More for worker').click();
  await page.getByRole('menuitem', { name: 'Restart' }).click();
  await expect(output).toContainText(/Stopped\..*Started/s);
  await page.getByRole('row', { name: /handle.*acked/ }).click();
  await meetsAA(page, 'calls with their output');
  await button('Deliver again').click();
  await page.getByRole('row', { name: /delivered again/ }).click();
  await expect(page.getByRole('complementary', { name: 'Call' })).toContainText('<b>Billed 10 for order first');
});
