import type { Page } from '@playwright/test';
import { expect, test } from '../../fixtures.ts';
import type { Lab } from '../../lab.ts';
import type { App } from '../../pages/app.ts';
import { whatCovers } from '../../pages/covered.ts';
import { HostSocket } from '../../pages/host-socket.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

/** Creates the R3 stream ORDERS and starts a load on it. Returns the name of the stream's leader. */
async function underLoad(app: App, lab: Lab): Promise<string> {
  await app.ready();
  const host = await HostSocket.open(lab.url);
  // Set `allow_direct`, which makes reading fast enough to check every acked message even on a busy machine.
  await host.call('stream.create', { name: 'ORDERS', subjects: ['orders'], num_replicas: 3, allow_direct: true });
  await host.call('load.start', { stream: 'ORDERS', subjects: ['orders'], rate: 50, size: 128 });
  host.close();
  await expect(app.cluster.load).toContainText('acked msg/s');
  return app.cluster.leaderName('ORDERS');
}

async function chooseFor(page: Page, node: string, entry: string): Promise<void> {
  await page.getByRole('button', { name: `More for ${node}` }).click();
  await page.getByRole('menuitem', { name: entry }).click();
}

const rowOf = (page: Page, group: string) =>
  page.getByRole('region', { name: 'Affected groups' }).getByRole('row', { name: new RegExp(`^${group} `) });

test('replaces the leader under load, and reports the members and the acked messages @everyday', async ({
  app,
  lab,
}) => {
  const { page, cluster } = app;
  const old = await underLoad(app, lab);

  await chooseFor(page, old, `Replace ${old}…`);
  await expect(rowOf(page, 'ORDERS')).toContainText(`moves from ${old} to n4`);
  await page
    .getByRole('alertdialog')
    .getByRole('button', { name: `Replace ${old}` })
    .click();

  const panel = page.getByRole('complementary', { name: `Replace ${old}` });
  await expect(panel.getByRole('list', { name: 'Steps' })).toContainText(`nats server cluster peer-remove ${old}`);
  await expect(panel).toContainText(/ORDERS has lost none of the (last )?[\d,]+ messages/);
  const members = panel.getByRole('list', { name: 'Members' }).getByRole('listitem').filter({ hasText: 'ORDERS' });
  await expect(members).toContainText('n4');
  await expect(members).not.toContainText(old);
  await expect(cluster.node('n4')).toHaveAccessibleName(/, Up/);
  await expect(cluster.node(old)).toHaveCount(0);
});

test('a dead node with the only copy of a stream is replaced by keyboard, after its name is typed', async ({
  app,
  lab,
}) => {
  const { page, cluster } = app;
  await app.ready();
  const host = await HostSocket.open(lab.url);
  await host.call('stream.create', { name: 'SINGLE', subjects: ['single'], num_replicas: 1 });
  host.close();
  await cluster.showRolesFor('SINGLE');
  const dead = await cluster.leaderName('SINGLE');
  await cluster.kill(dead);

  await cluster
    .node(dead)
    .getByRole('button', { name: `Replace ${dead}` })
    .press('Enter');
  const dialog = page.getByRole('alertdialog', { name: `Replace ${dead}` });
  const replace = dialog.getByRole('button', { name: `Replace ${dead}` });
  await expect(rowOf(page, 'SINGLE')).toContainText(`exists only on ${dead}`);
  await expect(replace).toBeDisabled();
  await meetsAA(page, 'the preview of a loss');
  await expect(dialog.getByRole('textbox')).toBeFocused();
  await page.keyboard.type(dead);
  await expect(replace).toBeEnabled();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');

  await expect(page.getByRole('complementary', { name: `Replace ${dead}` })).toContainText('SINGLE has lost its data');
  await expect(cluster.node(dead)).toHaveCount(0);
  await meetsAA(page, 'the result of a loss');
});

test('a removal does not lose a stream that was created after its preview', async ({ app, lab }) => {
  const { page, cluster } = app;
  await app.ready();
  const host = await HostSocket.open(lab.url);
  const dialog = page.getByRole('alertdialog', { name: 'Remove n3' });
  const remove = dialog.getByRole('button', { name: 'Remove n3' });
  await chooseFor(page, 'n3', 'Remove n3…');
  await expect(remove).toBeEnabled();

  // While the preview is open, create a stream that exists only on n3. Do it twice: before the dialog asks for the
  // node's name, and after the name is typed.
  for (const name of ['FIRST', 'SECOND']) {
    await host.call('stream.create', { name, num_replicas: 1, placement: { cluster: '', tags: ['node:n3'] } });
    await remove.click();
    await expect(dialog).toContainText(`would now lose data of ${name}`);
    await expect(rowOf(page, name)).toContainText('exists only on n3');
    await dialog.getByRole('textbox').fill('n3');
  }
  host.close();
  await remove.click();

  await expect(cluster.node('n3')).toHaveCount(0);
});

test('an evacuation without a spare is warned of; with one, replicas and leaders move', async ({ app, lab }) => {
  const { page, cluster, timeline } = app;
  await page.setViewportSize({ width: 1280, height: 720 });
  const old = await underLoad(app, lab);
  const dialog = page.getByRole('dialog');
  // A busy machine cannot read all acked messages back in time. The headline says so only if all else went well.
  const ended = (name: string | RegExp) =>
    expect(page.getByRole('complementary', { name })).toContainText(/The members are|acked messages? \w+ not checked/);
  const cellOf = (node: string) =>
    cluster
      .raftRow('ORDERS')
      .getByRole('cell')
      .nth(Number(node.slice(1)) - 1);

  await chooseFor(page, old, `Evacuate ${old}…`);
  await expect(rowOf(page, 'ORDERS')).toContainText('is left with 2 of 3 replicas');
  await dialog.getByRole('button', { name: 'Add a node…' }).click();
  await dialog.getByRole('button', { name: 'Add n4' }).click();
  await ended('Add a node');
  expect(await whatCovers(page, '[role="group"][data-point^="node."]')).toEqual([]);

  await chooseFor(page, old, `Evacuate ${old}…`);
  await dialog.getByRole('button', { name: `Evacuate ${old}` }).click();
  await ended(`Evacuate ${old}`);
  await expect(page.getByRole('list', { name: 'Replicas' })).toContainText(new RegExp(`ORDERS.*${old}.*n4`));
  await expect(cellOf(old).getByRole('img')).toHaveAccessibleName(/no replica/i);
  await expect(timeline.event(new RegExp(old)).filter({ hasText: /evacuat/i })).not.toHaveCount(0);
  await page.setViewportSize({ width: 1440, height: 900 });
  await meetsAA(page, 'four nodes and the result of a change');

  await app.command('Move a replica of ORDERS');
  await dialog.getByRole('button', { name: /From/ }).click();
  await page.getByRole('option', { name: /^n4/ }).click();
  await expect(rowOf(page, 'ORDERS')).toContainText(`moves from n4 to ${old}`);
  await dialog.getByRole('button', { name: 'Move ORDERS from n4' }).click();
  await ended('Move ORDERS from n4');
  await expect(cellOf('n4').getByRole('img')).toHaveAccessibleName(/no replica/i);
});

test('balances the leaders when one node has them all', async ({ app, lab }) => {
  const { page, cluster } = app;
  await app.ready();
  const host = await HostSocket.open(lab.url);
  const leaders = new Map<string, string | null>();
  host.watch('raft.groups', (groups) => groups.forEach(({ stream, leader }) => stream && leaders.set(stream, leader)));
  for (const name of ['A', 'B', 'C']) {
    await host.call('stream.create', { name, subjects: [name], num_replicas: 3 });
    await cluster.showRolesFor(name);
    if ((await cluster.leaderName(name)) !== 'n1')
      await host.call('raft.stepDown', { group: `stream/${name}`, preferred: 'n1' });
  }
  await expect.poll(() => [...leaders.values()]).toEqual(['n1', 'n1', 'n1']);

  await app.command('Balance the leaders');
  await expect(page.getByRole('dialog')).toContainText('2 groups get another leader');
  await page.getByRole('dialog').getByRole('button', { name: 'Balance the leaders' }).click();

  await expect.poll(() => new Set(leaders.values())).toEqual(new Set(['n1', 'n2', 'n3']));
  host.close();
});
