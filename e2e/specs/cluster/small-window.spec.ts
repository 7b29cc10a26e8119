import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import type { Page } from '@playwright/test';
import { expect, test } from '../../fixtures.ts';
import { whatCovers } from '../../pages/covered.ts';
import { meetsAA } from '../../pages/meets-aa.ts';
import { openLesson } from '../../pages/open-lesson.ts';

const PROGRAMS = ['billing', 'checkout', 'mailer', 'packer', 'search', 'shipping'];
const LESSON = `
changes: { streams: [LAB_ORDERS] }
setUp:
  - { do: stream.create, stream: LAB_ORDERS, subjects: [lab.orders], replicas: 3 }
  - { do: load.start, stream: LAB_ORDERS, subjects: [lab.orders], rate: 20 }
steps:
  - { id: look, kind: explain, title: Look, text: Look at the nodes. }
`;

test.use({ viewport: { width: 1_280, height: 720 } });

/** Names the buttons of the node cards that are not wholly in the window, or not topmost at their centre. */
function buttonsOutOfReach(page: Page): Promise<string[]> {
  return page
    .getByRole('group', { name: /^n\d, / })
    .getByRole('button')
    .evaluateAll((buttons) =>
      buttons.flatMap((button) => {
        const { left, top, right, bottom } = button.getBoundingClientRect();
        const isInside = left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight;
        const isTopmost = button.contains(document.elementFromPoint((left + right) / 2, (top + bottom) / 2));
        return isInside && isTopmost ? [] : [button.ariaLabel ?? button.textContent];
      }),
    );
}

test('six programs leave all nodes whole, beside the first steps and beside a lesson', async ({ app, lab }) => {
  const { page, cluster } = app;
  const nodesAreWhole = async () => {
    await expect(page.getByRole('region', { name: 'Your programs' }).getByRole('rowheader')).toHaveCount(6);
    await expect(page.getByRole('button', { name: /^More for n\d/ })).toHaveCount(3);
    await expect.poll(() => buttonsOutOfReach(page), { timeout: 10_000 }).toEqual([]);
    expect(await whatCovers(page, '[aria-label="Nodes and links"] [role="group"]')).toEqual([]);
    await expect(page.getByRole('region', { name: 'Raft groups' }).getByRole('row').nth(2)).toBeInViewport({
      ratio: 0.9,
    });
  };
  await app.ready();
  const servers = [0, 1, 2].map((i) => `nats://127.0.0.1:${lab.firstPort + i}`);
  await using clients = new AsyncDisposableStack();
  const publishers: (() => Promise<unknown>)[] = [];
  for (const name of PROGRAMS) {
    const client = clients.use(await connect({ servers, name }));
    await (await jetstreamManager(client)).streams.add({ name, subjects: [name], num_replicas: 3 });
    await (await jetstreamManager(client)).consumers.add(name, { durable_name: 'work', ack_policy: 'explicit' });
    publishers.push(() => jetstream(client).publish(name));
  }
  // Jetlab counts a program's messages only from the moment that a window asks for them.
  await expect(async () => {
    await Promise.all(publishers.map((publish) => publish()));
    await expect(app.timeline.region.getByText('4 more')).toBeAttached({ timeout: 2_000 });
  }).toPass();

  await expect(page.getByRole('heading', { name: 'Get started' })).toBeVisible();
  await nodesAreWhole();
  await meetsAA(page, 'six programs in a small window');

  await openLesson(app, LESSON);
  await app.open('Cluster');
  await nodesAreWhole();
  await cluster.kill('n3');
  await nodesAreWhole();

  await page.getByRole('button', { name: 'Split the cluster' }).click();
  await page.getByRole('menuitem', { name: /^Isolate n1/ }).click();
  await expect(page.getByRole('group', { name: 'Faults that are set' })).toBeVisible();
  await expect(page.getByRole('link', { name: 'Raft logs' })).toBeInViewport({ ratio: 1 });
});

test('the menu of a dead node begins with Start and Replace', async ({ app }) => {
  const { page, cluster } = app;
  const entries = page.getByRole('menuitem');
  await app.ready();
  await cluster.kill('n3');

  await page.getByRole('button', { name: 'More for n3' }).click();

  await expect(entries.nth(0)).toHaveText(/^Start n3/);
  await expect(entries.nth(1)).toHaveText(/^Replace n3/);
  await expect(entries.filter({ hasText: /^(Start|Replace) n3/ })).toHaveCount(2);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'More for n1' }).click();
  await expect(entries.first()).toHaveText('Facts of n1');
});
