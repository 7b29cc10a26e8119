import { inRotation } from '#broker/testing/in-rotation.ts';
import { expect, test } from '../fixtures.ts';
import { filledLab } from './filled-lab.ts';
import { Presser } from './presser.ts';

const tabs = (path: string, ...names: string[]) => names.map((name) => `${path}/${name}`);

/** The screens of one test. A path that ends with `/*` stands for all the tabs of that screen. */
const GROUPS = {
  Cluster: ['/cluster/*'],
  Designer: tabs('/designer/orders', 'compare', 'system', 'map', 'table', 'text'),
  Streams: ['/streams', '/streams/ORDERS', '/new-stream', '/consumers', '/dead-letters', '/snapshots'],
  'a stream': tabs('/streams/ORDERS', 'overview', 'messages/2', 'consumers', 'config', 'edit', 'new-consumer'),
  'a consumer': tabs('/streams/ORDERS/consumers/billing', 'overview', 'by-hand', 'faults', 'config', 'edit'),
  stores: ['/kv', '/kv/settings/colour', '/new-bucket', '/edit-bucket/settings', '/objects', '/objects/files/note.txt'],
  'Live and Requests': ['/live/*', '/requests/*'],
  Monitor: ['/monitor/*'],
  'Learn, Connect and Settings': ['/lab/*', '/connections/*', '/settings'],
};

test.use({ viewport: { width: 1_280, height: 720 }, opensListeners: true });

const CASES = [null, 'n3'].flatMap((down) => Object.entries(GROUPS).map(([name, paths]) => ({ name, paths, down })));

for (const { name, paths, down } of inRotation(CASES, 1)) {
  test(`every control of ${name} works${down ? ' with a node down' : ''}`, async ({ app, lab }) => {
    await app.ready();
    await using filled = await filledLab(lab, down);
    if (name === 'Designer') {
      await app.open('Designer');
      await app.page.getByRole('button', { name: 'New design' }).first().click();
      await app.page.getByRole('dialog').getByText('Sample: orders').click();
      await app.page.getByRole('button', { name: 'Create design' }).click();
      await expect(app.page).toHaveURL(/designer\/orders/);
    }
    const presser = new Presser(app.page, filled.restore);

    for (const path of paths) await presser.pressAllOn(path);

    test.info().annotations.push({ type: 'pressed', description: String(presser.pressed) });
    expect(presser.pressed).toBeGreaterThan(10);
    expect([...presser.faults].map(([fault, where]) => `${fault} (${where})`)).toEqual([]);
  });
}
