import { execFile, spawn } from 'node:child_process';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { DesktopApp } from '../../desktop/desktop-app.ts';
import { expect, test } from '../../fixtures.ts';
import { CanvasPage } from '../../pages/canvas-page.ts';
import { savePicture } from '../../pages/save-picture.ts';

const ROOT = join(import.meta.dirname, '../../..');
const TUTORIAL = readFileSync(join(ROOT, 'docs/tutorial.md'), 'utf8');

const blocksOf = (language: string): string[] =>
  Array.from(TUTORIAL.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\``, 'gms')), ([, text = '']) => text);

test.use({ colorScheme: 'dark' });

test('the tutorial works as it is written', async ({ app, lab }) => {
  const { page } = app;
  const canvas = new CanvasPage(page);
  const labels = Array.from(TUTORIAL.matchAll(/\*\*(.+?)\*\*/g), ([, label = '']) => label);
  /**
   * Checks that `label` is the next control that the tutorial names, and returns it. So the test fails if its steps
   * differ from the tutorial's.
   */
  const next = (label: string): string => {
    expect(labels.shift()).toBe(label);
    return label;
  };
  const press = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();
  const [start, runCheckout = '', runBilling = '', ...jetlabCommands] = blocksOf('sh').join('').trim().split('\n');

  // The tutorial's first command is only compared, because the fixture has already started the app. first-start.spec.ts
  // runs `npm start` in a fresh clone.
  expect(start).toBe('npm start');
  await app.ready();
  const url = `nats://127.0.0.1:${lab.firstPort}`;
  await expect(page.getByRole('region', { name: 'address for programs' })).toHaveText(url);

  symlinkSync(join(ROOT, 'node_modules'), join(lab.workspace, 'node_modules'), 'junction');
  using programs = new DisposableStack();
  const sources = blocksOf('js');
  const run = (command: string) => {
    const [, file = ''] = command.split(' ');
    expect(TUTORIAL).toContain(`Save this as \`${file}\``);
    writeFileSync(join(lab.workspace, file), sources.shift()!.replace('nats://127.0.0.1:4222', url));
    return programs.adopt(spawn(process.execPath, [file], { cwd: lab.workspace }), (child) => void child.kill());
  };
  const program = run(runCheckout);
  let printed = '';
  program.stdout.on('data', (text: Buffer) => (printed += text.toString()));
  await expect(page.getByRole('status', { name: 'Your program' })).toContainText(/checkout is connected to n\d/);
  await expect.poll(() => printed).toContain('order 1: failed (jetstream is not enabled)');

  // Continues in a narrow window, which is the harder case: panels cover the content and the nodes have little room.
  const narrow = { width: 1100, height: 760 };
  await (DesktopApp.of(page)?.resize(page, narrow) ?? page.setViewportSize(narrow));

  await test.step('draws', async () => {
    await press(next('Draw a system'));
    await press(new RegExp(`^${next('Empty design')}`));
    next('+ Service');
    await press('New service');
    await canvas.name('checkout');
    await canvas.draw('checkout', 'subjects');
    await canvas.name('orders.created');
    await canvas.draw('orders.created', 'stores');
    await canvas.name('ORDERS');
    await canvas.draw('ORDERS', 'readers');
    await canvas.name('billing');
  });

  await test.step('plays', async () => {
    await press(next('Play'));
    await expect.poll(async () => (await canvas.figuresOf('billing')).handled).toBeGreaterThan(0);
    await canvas.click(canvas.box('Service billing'));
    await press(next('Stop billing'));
    await expect.poll(async () => (await canvas.figuresOf('billing')).waiting).toBeGreaterThan(5);
    await press(next('Stop'));
    await expect(canvas.balance).toContainText('Final balance');
    expect(await canvas.figuresOf('billing')).toMatchObject({ lost: 0 });
    expect(printed).not.toContain('stored');
  });

  await press(`${next('Compare')} with cluster`);
  await press(new RegExp(`^${next('Apply')}`));
  await expect.poll(() => printed).toMatch(/stored as 1\n/);
  run(runBilling);

  await page
    .getByRole('navigation', { name: 'Screens' })
    .getByRole('link', { name: next('Cluster') })
    .click();
  // The programs are connected to n1. A client drops a publish that it makes while it reconnects, so after a kill of
  // n1 Jetlab would sometimes see none without an ack.
  await expect(async () => {
    if ((await app.cluster.leaderName('ORDERS')) === 'n1') await lab.jetlab('stepdown', 'ORDERS', '--prefer', 'n2');
    await expect.poll(() => app.cluster.leaderName('ORDERS'), { timeout: 5_000 }).not.toBe('n1');
  }).toPass();
  const leader = await app.cluster.leaderName('ORDERS');
  const kills = page.getByRole('button', { name: next('Kill −9') });
  await expect(kills.last()).toBeInViewport({ ratio: 0.9 });
  await app.cluster.kill(leader);
  printed = '';
  await expect.poll(() => printed).toMatch(/failed.*stored/s);

  await test.step('reads what happened', async () => {
    await expect(page.getByRole('region', { name: 'Your programs' })).toContainText(/had no ack for/);
    // The program also had a gap before the stream existed. That of the kill can take a moment to appear.
    await expect(async () => {
      await app.timeline.choose(/Gap of checkout/);
      await expect(page.getByRole('complementary', { name: 'Event' })).toContainText(/Caused by/, { timeout: 2_000 });
    }).toPass();
    await page.keyboard.press('Escape');
    await page.getByRole('link', { name: next('Election'), exact: true }).click();
    await expect(page.getByRole('main')).toContainText(/n\d becomes leader of ORDERS/);
    // shell-command.spec.ts presses this button, with a home folder of its own.
    next('Install the command');
    const outputs = jetlabCommands.map((line) => {
      const args = [join(ROOT, 'bin/jetlab.mjs'), ...line.split(' ').slice(1)];
      return promisify(execFile)(process.execPath, args, { env: { ...process.env, JETLAB_WORKSPACE: lab.workspace } });
    });
    expect(await Promise.all(outputs)).toMatchObject([
      { stdout: expect.stringContaining('ORDERS') },
      { stdout: expect.stringContaining('{"id":') },
    ]);
  });

  await page.getByRole('link', { name: 'Topology', exact: true }).click();
  next('Start');
  await app.cluster.start(leader);
  await app.ready();

  await app.open(next('Live'));
  await page.getByRole('link', { name: next('Traces') }).click();
  const waited = page.getByRole('row', {
    name: new RegExp(`checkout.*for a leader of ORDERS after you killed ${leader}`),
  });
  // The publishes that failed before the stream existed come first, and there are more of them on a slow machine.
  await expect(async () => {
    if ((await waited.count()) === 0) await page.getByRole('rowgroup').evaluate((rows) => rows.scrollBy(0, 400));
    await waited.first().click({ timeout: 1_000 });
  }).toPass();
  await expect(page.getByRole('region', { name: 'Summary' })).toContainText('Reached billing');
  const spans = page.getByRole('treegrid', { name: 'Spans' });
  await expect(spans).toContainText(new RegExp(`${leader} killed by you.*ORDERS had no leader.*billing delivery`));
  expect(labels).toEqual([]);
  if (test.info().project.name === 'pictures') await savePicture(page, 'tutorial-trace');
});
