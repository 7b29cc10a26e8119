import { DesktopApp } from '../../desktop/desktop-app.ts';
import { expect, test } from '../../fixtures.ts';

test('Settings show the server version, and a stopped cluster starts again', async ({ app, lab }) => {
  await app.ready();

  await test.step('Settings show the version of the server and how it was verified', async () => {
    await app.open('Settings');
    const about = app.page.getByRole('region', { name: 'About' });
    await expect(about.getByRole('button', { name: /^Copy 2\.\d+\.\d+/ })).toBeVisible();
    await expect(about).toContainText(/Verified by(signature|published|version)/);
    // Menu, tray and open-at-login exist only in the desktop app.
    await expect(app.page.getByRole('region', { name: 'Desktop app' })).toHaveCount(0);
    await expect(app.page.getByRole('button', { name: 'Menu', exact: true })).toHaveCount(0);
  });

  await test.step('Settings let Prometheus read the metrics, on the port that the user chooses', async () => {
    const metrics = app.page.getByRole('region', { name: 'Metrics for Prometheus' });
    const port = lab.firstPort + 3_005; // A free port in this lab's port block.
    await metrics.getByText('Off').click();
    await metrics.getByRole('textbox', { name: 'Port' }).fill(String(port));
    await metrics.getByRole('button', { name: 'Set' }).click();
    await expect(metrics).toContainText(`http://127.0.0.1:${port}/metrics`);
    await expect(metrics).toContainText(`targets: ['127.0.0.1:${port}']`);
    const answer = await fetch(`http://127.0.0.1:${port}/metrics`);
    expect(await answer.text()).toContain('gnatsd_varz_cpu{server_id="n1"}');
  });

  await app.open('Cluster');
  await app.command('stop all');
  await expect(app.page.getByRole('heading', { name: 'The cluster is stopped' })).toBeVisible();
  await app.page.getByRole('button', { name: 'Start cluster' }).click();

  const steps = app.page.getByRole('region', { name: 'Start steps' });
  await expect(steps.getByRole('listitem')).toHaveText([/program/, /processes/, /Routes/, /meta leader/i, /JetStream/]);
  await app.ready();
});

test('a guide leads a new user to a failover, and a reload keeps the screen @everyday', async ({ app }, info) => {
  await app.ready();
  await app.page.getByRole('button', { name: 'Show me a failover' }).click();
  const guide = app.page.getByRole('status', { name: 'Failover guide' });
  await expect(guide).toContainText(/n\d leads ORDERS\. Hold its Kill/);
  const first = await app.cluster.leaderName('ORDERS');
  await app.page.screenshot({ path: info.outputPath('before.png') });

  await app.cluster.kill(first);
  await expect(guide).toContainText(/leads ORDERS now\. Publishers waited \d/);
  await app.page.screenshot({ path: info.outputPath('after.png') });
  await guide.getByRole('button', { name: `Start ${first}` }).click();
  await expect(app.cluster.node(first)).toHaveAccessibleName(/, Up, follower of ORDERS/);

  // The guide stays available when the lab has a stream, a node is down and the load has stopped.
  await app.command('stop load');
  await app.cluster.kill(first);
  await app.command('failover');
  await expect(guide).toContainText(/n\d leads FAILOVER\. Hold its Kill/);
  await app.ready();

  if (DesktopApp.of(app.page)) return; // The desktop app has no address bar.
  await app.open('Streams');
  await app.streams.openForm();
  await app.page.reload();
  await expect(app.page.getByRole('main', { name: 'Streams' })).toBeVisible();
});
