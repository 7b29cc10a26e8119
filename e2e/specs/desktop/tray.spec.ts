import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { Boxes } from '../../desktop/boxes.ts';
import { closeWindow, countWindows, expect, isAlive, serverPids, test } from '../../desktop/fixtures.ts';
import { Panel } from '../../desktop/panel.ts';
import { App } from '../../pages/app.ts';

test('closing the last window asks if the cluster is in use, and the tray keeps it running', async ({
  startApp,
  user,
  lab,
}) => {
  const panel = await Panel.on(user);
  const desktop = await startApp();
  const app = new App(await desktop.window());
  await app.ready();
  const boxes = await Boxes.of(desktop, user);
  // This key asks even if nothing uses the cluster, because it is easily pressed by mistake.
  await user.press('ctrl+w');
  expect(await boxes.answer('Cancel')).toMatch(/^Keep the cluster running\?\nJetlab stays in the tray/);

  await desktop.evaluate(({ powerMonitor }) => void powerMonitor.emit('suspend'));
  await using client = await connect({ port: lab.firstPort, name: 'shop' });
  await app.open('Streams');
  await app.page.getByRole('button', { name: 'Create ORDERS example' }).click();
  await expect(app.streams.row('ORDERS')).toBeVisible();
  await app.open('Cluster');
  await app.cluster.showRolesFor('ORDERS');
  await app.cluster.startLoad('ORDERS', 200);
  await expect(app.cluster.load).toContainText(/[1-9]\d* acked/);
  await desktop.evaluate(({ powerMonitor }) => void powerMonitor.emit('resume'));
  await expect(app.timeline.event(/Computer slept/)).toHaveCount(1);
  await app.open('KV');

  await closeWindow(user);
  expect(await boxes.answer('Keep running')).toContain(
    'A load publishes to ORDERS.\n1 application is connected (shop).',
  );
  await expect.poll(() => countWindows(desktop)).toBe(0);
  await client.flush();
  const place: unknown = JSON.parse(await readFile(join(lab.workspace, 'desktop/window.json'), 'utf8'));
  expect(place).toMatchObject({ x: expect.any(Number), y: expect.any(Number) });
  expect(await panel.tip()).toContain('Jetlab: 3/3 nodes up');
  expect(await panel.menu()).toEqual(['3/3 nodes up', 'Open Jetlab', 'Stop cluster', 'Quit Jetlab']);

  await panel.clickIcon();
  await user.focused(/^KV · Jetlab$/);

  const pids = await serverPids(lab);
  await client.close();
  await panel.choose('Quit Jetlab');
  expect(await desktop.ended).toBe(0);
  expect(pids.filter(isAlive)).toEqual([]);
});

test('the system tells of a critical finding while no window is open, and a click opens its stream', async ({
  startApp,
  user,
  lab,
}) => {
  const panel = await Panel.on(user);
  const desktop = await startApp();
  const app = new App(await desktop.window());
  await app.ready();
  await app.open('Settings');
  await app.page.getByRole('radio', { name: 'Keep cluster' }).press(' ');
  await expect(app.page.getByRole('radio', { name: 'Keep cluster' })).toBeChecked();
  await closeWindow(user);
  await expect.poll(() => countWindows(desktop)).toBe(0);
  await desktop.evaluate(({ Notification }) => {
    const { show } = Notification.prototype;
    Notification.prototype.show = function () {
      Object.assign(globalThis, { notification: this });
      show.call(this);
    };
  });

  await using client = await connect({ port: lab.firstPort });
  await (
    await jetstreamManager(client)
  ).streams.add({ name: 'SMALL', subjects: ['small'], max_msgs: 1, discard: 'new' });
  await jetstream(client).publish('small');

  await expect.poll(() => panel.notifications()).toBe(1);
  await expect.poll(() => panel.tip()).toContain('SMALL uses 100% of max_msgs.');
  expect(await panel.clickNotification()).toContain('SMALL uses 100% of max_msgs');
  await expect(await desktop.window(1)).toHaveURL(/\/streams\/SMALL\/overview$/);

  await test.step('a window shows what the system refuses, as macOS does', async () => {
    const boxes = await Boxes.of(desktop, user);
    await user.focused(/SMALL|Streams/);
    await desktop.evaluate(
      () => void (globalThis as unknown as { notification: NodeJS.EventEmitter }).notification.emit('failed'),
    );
    expect(await boxes.answer('Show')).toContain('The system refused to show this as a notification');
  });
});
