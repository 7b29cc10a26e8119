import { readFile } from 'node:fs/promises';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';
import { meetsAA } from '../../pages/meets-aa.ts';
import { savedFile } from '../../pages/saved-file.ts';

// This test runs with animations.
test.use({ contextOptions: { reducedMotion: 'no-preference' } });

test('a user kills the leader of a stream under load and sees the election and the gap @everyday', async ({
  app,
  lab,
}) => {
  await app.ready();

  await app.open('Streams');
  await app.streams.openForm();
  await app.streams.fill({ name: 'ORDERS', subjects: 'orders.>' });
  await app.streams.submit();
  await expect(app.streams.row('ORDERS')).toBeVisible();

  await app.open('Cluster');
  await app.cluster.showRolesFor('ORDERS');
  await app.cluster.startLoad('ORDERS', 50);
  await expect(app.cluster.load).toContainText(/\d+\s*acked msg\/s/);

  const first = await app.cluster.leaderName('ORDERS');
  await app.cluster.kill(first);
  await app.timeline.choose(new RegExp(`${first} killed`));
  const event = app.page.getByRole('complementary', { name: 'Event' });
  await expect(event.getByRole('heading', { name: `${first} killed` })).toBeVisible();
  await expect(app.cluster.leaderOf('ORDERS')).toBeVisible();
  const second = await app.cluster.leaderName('ORDERS');
  expect(second).not.toBe(first);

  // After a crash, the servers wait 4 to 9 s before they elect a leader, so the gap is longer than 1 s.
  await expect(app.cluster.load).toContainText(/\d+\.\d s without ack/);
  const words = (await app.cluster.load.textContent()) ?? '';
  const gapSeconds = Number(/(\d+\.\d) s without ack/.exec(words)?.[1]);
  expect(gapSeconds).toBeGreaterThan(1);
  await expect(app.page.getByText(`${second} leads ORDERS`).first()).toBeVisible();
  await expect(event).toContainText(/Led to publish gap of \d+\.\d s, /);
  await event.getByRole('button', { name: /^publish gap of/ }).click();
  await expect(event).toContainText(`Caused by ${first} killed`);

  await app.page.getByRole('link', { name: 'Election', exact: true }).click();
  const steps = app.page.getByRole('list', { name: 'Steps' });
  await expect(steps).toContainText(`gives ${second} its vote`);
  // An election can take several rounds, with a step like this in each.
  const candidacies = steps.getByRole('button', { name: new RegExp(`${second} votes for itself`) });
  await candidacies.last().click();
  await expect(app.page.getByRole('img', { name: new RegExp(`^${second} votes for itself`) })).toBeVisible();
  await meetsAA(app.page, 'election');
  await app.page.getByRole('button', { name: 'Save for a slide' }).click();
  const clip = await savedFile(app.page, lab, () => app.page.getByRole('menuitem', { name: /GIF/ }).click());
  expect((await readFile(clip.path)).subarray(0, 6).toString()).toBe('GIF89a');
  await app.page.getByRole('link', { name: 'Topology', exact: true }).click();

  await app.open('Streams');
  await app.page.getByRole('row', { name: /ORDERS/ }).press('Enter');
  await app.page.getByRole('link', { name: 'History' }).click();
  const changes = app.page.getByRole('region', { name: 'What changed' });
  await expect(changes).toContainText(`The leader of ORDERS moved from ${first} to ${second}.`);
  await expect(changes).toContainText(`${first} was killed with SIGKILL by you.`);
  await meetsAA(app.page, 'history');
  const moment = app.page.getByRole('slider', { name: 'Moment' });
  await expect(moment).toHaveAttribute('aria-valuetext', /Published [\d.]+\/s, Messages \d/);
  await moment.press('Home');
  // Accepts both "–" and 0 messages, because the first sample can be from just before the stream was created.
  await expect(moment).toHaveAttribute('aria-valuetext', /Published –, Messages [–0],/);
  await app.open('Cluster');

  await app.cluster.start(first);
  await expect(app.cluster.node(first)).toHaveAccessibleName(/, Up, follower of ORDERS/);
  await app.cluster.load.getByRole('button', { name: 'Stop load' }).click();
  await expect(app.cluster.load).toContainText('0 unanswered');
  await expect(app.cluster.load).toContainText('0 failed');

  // A client outside Jetlab checks that every acked message is stored.
  const nc = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  const { streams } = await jetstreamManager(nc);
  // Retries, because the final figures of the load arrive a moment after the click on "Stop load".
  await expect(async () => {
    const total = await app.cluster.load.getByText(/^[\d,]+ acked$/).textContent();
    const acked = Number(total?.replaceAll(/\D/g, ''));
    expect(acked).toBeGreaterThan(100);
    expect((await streams.info('ORDERS')).state.messages).toBe(acked);
  }).toPass({ timeout: 90_000 });
  await nc.close();
});
