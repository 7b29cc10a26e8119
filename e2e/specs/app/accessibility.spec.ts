import { expect, test } from '../../fixtures.ts';
import type { Screen } from '../../pages/app.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

const SCREENS: Screen[] = [
  'Cluster',
  'Streams',
  'Live',
  'KV',
  'Objects',
  'Requests',
  'Learn',
  'Monitor',
  'Connect',
  'Settings',
];
/** Colours do not depend on the window size, so the second size is checked in one theme only. */
const SIZES = [
  { width: 1440, height: 900, themes: ['light', 'dark'] },
  { width: 1024, height: 700, themes: ['light'] },
] as const;

test('every screen meets WCAG AA in both themes and fits both sizes', async ({ app }) => {
  await app.ready();
  await app.open('Streams');
  await app.page.getByRole('button', { name: 'Create ORDERS example' }).click();
  await expect(app.streams.row('ORDERS')).toBeVisible();

  for (const { themes, ...size } of SIZES) {
    await app.page.setViewportSize(size);
    for (const screen of SCREENS) {
      await app.open(screen);
      await meetsAA(app.page, `${screen.toLowerCase()}-${size.width}`, themes);
      const overflow = await app.page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
      expect(overflow, `${screen} at ${size.width} has no sideways scroll`).toBeLessThanOrEqual(0);
    }
  }
});

test('active faults, the faults of a link and an experiment meet WCAG AA', async ({ app }) => {
  await app.ready();
  await app.command('isolate n3');
  await app.command('Delay n1–n2 by 120 ms');
  await expect(app.faults.bar).toContainText('2 faults set');
  await app.faults.openList();
  await expect(app.faults.listed('isolation of n3')).toContainText(/Proved after/);
  await meetsAA(app.page, 'faults-listed', ['dark']);
  await app.page.keyboard.press('Escape');

  await app.faults.link('n1-n2').press('Enter');
  await expect(app.faults.figure('Delay')).toHaveValue('+120 ms');
  await meetsAA(app.page, 'faults-of-a-link');

  await app.lab.open('Experiments');
  await app.page.getByRole('link', { name: /Kill the leader under load/ }).click();
  await expect(app.lab.runButton).toBeVisible();
  await meetsAA(app.page, 'experiment-file', ['light']);

  await app.page.getByRole('link', { name: /^Lectures/ }).click();
  await expect(app.page.getByRole('button', { name: /^Present / })).toBeVisible();
  await meetsAA(app.page, 'lectures');
});

test('the designer meets WCAG AA in its views and dialogs', async ({ app }) => {
  // Each accessibility scan takes seconds on a busy machine.
  test.slow();
  const { page } = app;
  await app.ready();
  await app.open('Designer');
  await page.getByRole('button', { name: 'New design' }).first().click();
  await page.getByRole('dialog').getByText('Sample: orders').click();
  await meetsAA(app.page, 'designer-new', ['dark']);
  await page.getByRole('button', { name: 'Create design' }).click();
  await page.getByRole('radio', { name: 'Map' }).click();
  const map = page.getByRole('treegrid', { name: 'Map of subjects' });
  await map.getByRole('row', { name: /^orders\.\{region\}\.\{orderId\}\.created/ }).click();
  await page.getByRole('button', { name: 'Check in the cluster' }).click();
  await expect(page.getByText(/No stream in the cluster stores it/)).toBeVisible();
  await meetsAA(app.page, 'designer-map');
  const views = [
    ['Alt+2', page.getByRole('grid', { name: 'Subjects' }), 'dark'],
    ['Alt+3', page.getByRole('textbox', { name: 'Text of orders' }), 'light'],
    ['Alt+4', page.getByRole('application', { name: 'System map' }), 'dark'],
    ['Alt+5', page.getByRole('heading', { name: /steps? to apply$/ }), 'light'],
  ] as const;
  for (const [keys, shown, theme] of views) {
    await page.keyboard.press(keys);
    await expect(shown).toBeVisible();
    await meetsAA(app.page, `designer-${keys}`, [theme]);
  }
  const others = [
    ['Audit the durability', page.getByRole('heading', { name: 'Durability audit of orders' }), 'dark'],
    ['Export the design', page.getByRole('dialog', { name: 'Export' }), 'light'],
    ['Import a design', page.getByRole('dialog', { name: 'Import a design' }), 'dark'],
    [
      'Create a design from the cluster',
      page.getByRole('dialog', { name: 'Create a design from the cluster' }),
      'light',
    ],
  ] as const;
  for (const [command, shown, theme] of others) {
    await app.command(command);
    await expect(shown).toBeVisible();
    await meetsAA(app.page, `designer-${command}`, [theme]);
    if ((await page.getByRole('dialog').count()) > 0) await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
  }
});
