import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { jetstreamManager } from '@nats-io/jetstream';
import { hiddenText } from '../../controls/hidden-text.ts';
import { isAlive } from '../../desktop/fixtures.ts';
import { expect, test } from '../../fixtures.ts';
import type { Dice } from '../sequence.ts';
import type { Shown } from './shown.ts';
import { testSequences, type Desk } from './window-sequences.ts';

test.use({ viewport: { width: 1_280, height: 720 } });

const NODES = ['n1', 'n2', 'n3'];
/** Jetlab reads for up to 15 s, and can wait as long for the stream's state before that. */
const READ_BACK_MS = 30_000;

interface World extends Desk {
  isolated: string | null;
  /** When the present load began. */
  loadAt: number;
}

/** The nodes whose process runs, as the operating system says. */
async function aliveOf({ lab }: World): Promise<string[]> {
  const text = await readFile(join(lab.workspace, 'lab/broker-host.json'), 'utf8');
  const { servers } = JSON.parse(text) as { servers: { node: string; pid: number }[] };
  return servers.filter(({ pid }) => isAlive(pid)).map(({ node }) => node);
}

/** The leader of ORDERS, as the official client is told; `null` if it gets no answer. */
async function leaderOf({ client }: World): Promise<string | null> {
  const { streams } = await jetstreamManager(client, { checkAPI: false, timeout: 1_000 });
  return streams.info('ORDERS').then(
    ({ cluster }) => cluster?.leader || null,
    () => null,
  );
}

const guideOf = ({ app }: Desk) => app.page.getByRole('status', { name: 'Failover guide' });

const isWhole = async (world: World) => world.isolated === null && (await aliveOf(world)).length >= 2;

async function kill(world: World, { tell }: Dice, node: string): Promise<void> {
  tell(`kill ${node}`);
  await world.app.command(`Kill ${node}`, { hold: true });
  await expect.poll(() => aliveOf(world)).not.toContain(node);
}

async function start(world: World, { pick, tell }: Dice): Promise<void> {
  const alive = await aliveOf(world);
  const node = pick(NODES.filter((one) => !alive.includes(one)));
  tell(`start ${node}`);
  await world.app.command(`Start ${node}`);
  await expect.poll(() => aliveOf(world)).toContain(node);
}

async function heal(world: World, { pick, tell }: Dice): Promise<void> {
  pick(world.isolated === null ? [] : [true]);
  tell('clear all faults');
  await world.app.faults.bar.getByRole('button', { name: /^Clear all/ }).click();
  await expect(world.app.page.getByRole('button', { name: /^Link .*Cut by you/ })).toHaveCount(0);
  world.isolated = null;
}

const actions: Record<string, (world: World, dice: Dice) => unknown> = {
  async killAny(world, dice) {
    const alive = await aliveOf(world);
    await kill(world, dice, dice.pick(alive.length > 1 ? alive : []));
  },
  async killLeader(world, dice) {
    const leader = (await aliveOf(world)).length === 3 ? await leaderOf(world) : null;
    await kill(world, dice, dice.pick(leader === null ? [] : [leader]));
  },
  start,
  startAgain: start,
  startOnceMore: start,
  async isolate(world, { pick, tell }) {
    const node = pick(world.isolated === null ? await aliveOf(world) : []);
    tell(`isolate ${node}`);
    await world.app.command(`isolate ${node}`);
    world.isolated = node;
    await expect(world.app.page.getByRole('button', { name: /^Link .*Cut by you/ }).first()).toBeVisible();
  },
  heal,
  healAgain: heal,
  async wait(world, { pick, tell }) {
    pick((await isWhole(world)) ? [true] : []);
    tell('wait for a leader');
    // With one node dead and another far behind, nats-server can elect a leader that answers nobody.
    const isStuck = async () => /is elected .* still wait/.test(await guideOf(world).innerText());
    await expect.poll(async () => (await leaderOf(world)) !== null || isStuck()).toBe(true);
  },
  async newLoad(world, { pick, tell }) {
    pick((await isWhole(world)) && (await leaderOf(world)) ? [true] : []);
    tell('start another load');
    await world.app.cluster.load.getByRole('button', { name: /^Stop/ }).click();
    await expect(world.app.cluster.load).toContainText('ended');
    world.loadAt = Date.now();
    await world.app.cluster.startLoad('ORDERS', 100);
  },
};

async function check(world: World, { regions }: Shown): Promise<void> {
  const { page, cluster } = world.app;
  const alive = await aliveOf(world);
  for (const node of NODES) {
    const card = (await cluster.node(node).getAttribute('aria-label')) ?? '';
    expect(card.includes(', Down'), card).toBe(!alive.includes(node));
  }
  const cells = await cluster
    .raftRow('ORDERS')
    .getByRole('cell')
    .evaluateAll((all) => all.map((one) => one.querySelector('[title]')?.getAttribute('title')));
  for (const node of alive) expect(cells[NODES.indexOf(node)], `${node} runs`).not.toBe('offline');
  expect(await hiddenText(page)).toEqual([]);

  const guide = await guideOf(world).innerText();
  const said = (pattern: RegExp) => pattern.exec(guide)?.[1];
  expect(alive, guide).not.toContain(said(/(n\d) is dead/));
  if (/elect a (new )?leader, which/.test(guide)) expect(await isWhole(world), guide).toBe(true);
  if (said(/(n\d) leads ORDERS/) && world.isolated === null)
    expect(await leaderOf(world), guide).toBe(said(/(n\d) leads/));
  if (/still wait/.test(guide)) expect(regions['Publish load'], guide).toMatch(/without ack so far/);
  if (/Publishers waited/.test(guide))
    expect(regions['Publish load'], guide).not.toMatch(Date.now() - world.loadAt < 50_000 ? /no gap/ : /^$/);
}

async function checkResult(world: World): Promise<void> {
  await expect(guideOf(world)).not.toContainText(
    /Publishers waited(?!.*had been acked by then, and all were read back)/s,
    { timeout: READ_BACK_MS },
  );
}

testSequences<World>(
  'what Cluster says is true after any faults',
  {
    async open(desk) {
      const offer = desk.app.page.getByRole('button', { name: 'Show me a failover' });
      await expect(offer).toBeInViewport({ ratio: 1 });
      await offer.click();
      await expect(guideOf(desk)).toBeVisible();
      return { ...desk, isolated: null, loadAt: Date.now() };
    },
    actions,
    check,
    checkResult,
    isSingleUse: true,
  },
  2,
);
