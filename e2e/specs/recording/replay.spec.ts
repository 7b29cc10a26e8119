import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findTestBlock } from '#broker/testing/index.ts';
import { expect, test } from '../../fixtures.ts';
import { Lab } from '../../lab.ts';
import { App } from '../../pages/app.ts';
import { chooseFiles } from '../../pages/choose-files.ts';

test('a user replays a kill, and opens the recording in a workspace without a cluster', async ({ app, lab, page }) => {
  await app.ready();
  await app.open('Streams');
  await app.page.getByRole('button', { name: 'Create ORDERS example' }).click();
  await expect(app.streams.row('ORDERS')).toBeVisible();
  await app.open('Cluster');
  await app.cluster.showRolesFor('ORDERS');
  await app.cluster.startLoad('ORDERS', 200);
  await expect(app.cluster.load).toContainText(/[1-9]\d* acked/);
  const killed = await app.cluster.leaderName('ORDERS');
  await app.cluster.kill(killed);
  await expect(app.cluster.load).toContainText(/s without ack(?! so far)/);

  // Uses the palette to jump to the kill in the recording. A moment after the kill, the stream has no leader.
  const replay = app.page.getByRole('toolbar', { name: 'Replay' });
  await app.command(`${killed} killed,`);
  await expect(replay).toContainText('not live');
  await app.page.getByRole('slider', { name: 'Shown moment' }).focus();
  await app.page.keyboard.press('ArrowRight');
  await expect(app.cluster.load).toContainText('without ack so far');
  await expect(app.cluster.node(killed)).toHaveAccessibleName(/, Down/);
  await expect(app.page.getByRole('status').filter({ hasText: 'This is a recording.' })).toBeVisible();
  await expect(app.cluster.node(killed).getByRole('button', { name: `Start ${killed}` })).toBeDisabled();
  const figures = await app.cluster.load.textContent();
  await app.open('Streams');
  await expect(app.streams.row('ORDERS')).toContainText('none');
  const row = await app.streams.row('ORDERS').textContent();
  await app.open('KV');
  await expect(app.page.getByRole('heading', { name: 'Not recorded at this moment' })).toBeVisible();

  // Gives the moment a name. Then plays four times as fast until the new leader appears.
  await app.open('Cluster');
  await app.command('Mark and name this moment');
  await app.page.getByRole('textbox', { name: 'Name' }).fill('no leader');
  await app.page.getByRole('button', { name: 'Add mark' }).click();
  await expect(app.page.getByRole('dialog')).toBeHidden();
  await app.command('Play at 4×');
  await expect(app.cluster.leaderOf('ORDERS')).toBeVisible();
  await app.page.keyboard.press('Escape');
  await expect(replay).toBeHidden();
  await expect(app.page.getByRole('group', { name: 'Cluster health' })).not.toContainText('at ');

  await app.command('Recordings');
  const recordings = app.page.getByRole('dialog', { name: 'Recordings' });
  await recordings.getByRole('button', { name: 'Save to a file' }).click();
  await expect(app.page.getByRole('region', { name: 'Notifications' })).toContainText(/Saved.*\.jetlab-replay/);
  const [file] = await readdir(lab.downloads);
  expect(file).toMatch(/\.jetlab-replay$/);

  const workspace = await mkdtemp(join(tmpdir(), 'jetlab-e2e-'));
  const other = new Lab({
    workspace,
    firstPort: (await findTestBlock(['n1', 'n2', 'n3'])).base,
    env: { JETLAB_NATS_SERVER: join(workspace, 'none') },
  });
  try {
    await other.start();
    const elsewhere = new App(await page.context().newPage());
    await elsewhere.page.goto(other.url);
    await expect(elsewhere.page.getByRole('group', { name: 'Cluster health' })).toContainText('Start failed');
    await elsewhere.command('Recordings');
    const dialog = elsewhere.page.getByRole('dialog', { name: 'Recordings' });
    await chooseFiles(dialog.getByRole('button', { name: 'Open a file…' }), join(lab.downloads, file ?? ''));
    await expect(dialog).toBeHidden();
    await elsewhere.command('no leader');
    await elsewhere.cluster.showRolesFor('ORDERS');

    await expect(elsewhere.cluster.node(killed)).toHaveAccessibleName(/, Down/);
    await expect(elsewhere.cluster.load).toHaveText(figures ?? '');
    await elsewhere.open('Streams');
    await expect(elsewhere.streams.row('ORDERS')).toHaveText(row ?? '');

    // The audience window shows the presenter's replay, and leaves it when the presenter closes it.
    await elsewhere.open('Cluster');
    const [followed] = await Promise.all([page.context().waitForEvent('page'), elsewhere.command('open the audience')]);
    const audience = new App(followed);
    await expect(audience.cluster.node(killed)).toHaveAccessibleName(/, Down/);
    await expect(followed.getByText(/, not live/).first()).toBeVisible();
    await elsewhere.page.getByRole('button', { name: 'Close replay' }).click();
    await expect(followed.getByText(/, not live/)).toHaveCount(0);
    await expect(elsewhere.page.getByRole('group', { name: 'Cluster health' })).toContainText('Start failed');
  } finally {
    await other.stop();
    await rm(workspace, { recursive: true, force: true });
  }
});
