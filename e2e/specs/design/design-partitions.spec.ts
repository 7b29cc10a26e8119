import { copyFile, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from '../../fixtures.ts';
import { hold } from '../../pages/hold.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

test('an architect adds partitions, kills a worker, and reads that each key kept its order', async ({ app, lab }) => {
  const { page } = app;
  await app.ready();
  await mkdir(join(lab.workspace, 'designs'), { recursive: true });
  await copyFile(
    join(import.meta.dirname, '../../../resources/designs/orders.yaml'),
    join(lab.workspace, 'designs/orders.yaml'),
  );
  await page.goto(new URL('/designer/orders/partitions', lab.url).href);

  await page.getByRole('button', { name: 'Add to the design' }).click();
  await expect(page.getByText('In the design')).toBeVisible();
  await page.getByRole('button', { name: 'Start the workers' }).click();
  const held = (worker: string) => page.getByRole('list', { name: `Partitions of ${worker}` }).getByRole('listitem');
  await expect(held('w1')).toContainText(['Partition 1', 'Partition 4']);

  await hold(page, page.getByRole('listitem', { name: 'w1, Up' }).getByRole('button'));
  await expect(held('w1')).toHaveCount(0);
  await page.getByRole('button', { name: 'Finish and count' }).click();

  await expect(page.getByRole('status').filter({ hasText: 'The order held for each of 18 keys' })).toBeAttached();
  await expect(page.getByRole('cell', { name: 'In order', exact: true })).toHaveCount(18);
  await meetsAA(page, 'partitions', ['light']);
});
