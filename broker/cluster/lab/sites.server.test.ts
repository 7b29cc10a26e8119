import { jetstreamManager } from '@nats-io/jetstream';
import { describe, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { startTestCluster, until, type TestCluster } from '#broker/testing/index.ts';
import { NodeMonitor } from '../monitor/index.ts';
import { siteLinksOf } from '../ports/model/port-block.ts';
import { HUB_DOMAIN, NAMED_SHAPES } from './model/lab-shape.ts';

const TIMEOUT = { withinMs: 20_000 };
/** The number of messages that an edge collects in a week offline, at one message a minute. */
const WEEK = 7 * 24 * 60;

describe('two regions', () => {
  const lab = forAllTests(() => startTestCluster({ servers: NAMED_SHAPES.regions }));

  test('share one JetStream, whose size every node knows', async () => {
    const sizes = () => ask(lab, async (monitor) => (await monitor.jsz('summary')).meta_cluster?.cluster_size);
    // Wait for the full size, because a new meta leader counts only the members that have contacted it so far.
    await until('every node counts six members', async () => (await sizes()).every((size) => size === 6), TIMEOUT);

    const manager = await jetstreamManager(await lab.connect({ node: 'n1' }));
    const info = await manager.streams.add({
      name: 'FAR',
      subjects: ['far'],
      num_replicas: 3,
      placement: { cluster: 'west', tags: [] },
    });
    expect(['n4', 'n5', 'n6']).toContain(info.cluster?.leader);
  });

  test('are joined only through the proxies, also after a cut', async () => {
    const gateways = () => ask(lab, async (monitor) => Object.keys((await monitor.gatewayz()).outbound_gateways));
    const links = siteLinksOf(lab.sites).map(({ id }) => id);
    for (const at of ['reset', 'pass', 'reset'] as const) {
      await Promise.all(links.map((id) => lab.cluster.setLinkMode(id, { at })));
      const wanted =
        at === 'pass' ? [['west'], ['west'], ['west'], ['east'], ['east'], ['east']] : [[], [], [], [], [], []];
      await until(`gateways ${at}`, async () => JSON.stringify(await gateways()) === JSON.stringify(wanted), TIMEOUT);
    }
    await Promise.all(links.map((id) => lab.cluster.setLinkMode(id, { at: 'pass' })));
  });
});

describe('an edge', () => {
  const lab = forAllTests(() => startTestCluster({ servers: NAMED_SHAPES.edge }));

  test('has a JetStream of its own, which the centre reaches by its domain', async () => {
    const edge = await jetstreamManager(await lab.connect({ node: 'n4' }));
    await edge.streams.add({ name: 'SALES', subjects: ['sales.>'] });

    const centre = await lab.connect({ node: 'n1' });
    expect(await (await jetstreamManager(centre)).streams.names().next()).toEqual([]);
    expect((await (await jetstreamManager(centre, { domain: 'shop' })).streams.info('SALES')).config.name).toBe(
      'SALES',
    );
    expect(await (await jetstreamManager(centre, { domain: HUB_DOMAIN })).streams.names().next()).toEqual([]);
  });

  test('comes back with everything that it stored while it was offline', async () => {
    const edge = await lab.connect({ node: 'n4' });
    const centre = await jetstreamManager(await lab.connect({ node: 'n1' }));
    const sources = [{ name: 'SALES', external: { api: '$JS.shop.API', deliver: '' } }];
    await centre.streams.add({ name: 'ALL_SALES', num_replicas: 3, sources });
    const links = siteLinksOf(lab.sites).map(({ id }) => id);
    await Promise.all(links.map((id) => lab.cluster.setLinkMode(id, { at: 'reset' })));

    for (let i = 0; i < WEEK; i += 1) edge.publish('sales.new', `sale ${i}`);
    await edge.flush();
    const stored = async (): Promise<number> => (await centre.streams.info('ALL_SALES')).state.messages;
    expect(await stored()).toBe(0);
    await Promise.all(links.map((id) => lab.cluster.setLinkMode(id, { at: 'pass' })));

    await until('every sale is in the centre', async () => (await stored()) === WEEK, { withinMs: 60_000 });
  });

  test('is joined only through the proxies, also after a cut', async () => {
    await using edge = monitorOf(lab, 'n4');
    const links = siteLinksOf(lab.sites).map(({ id }) => id);
    for (const at of ['reset', 'pass', 'reset'] as const) {
      await Promise.all(links.map((id) => lab.cluster.setLinkMode(id, { at })));
      const count = at === 'pass' ? 1 : 0;
      await until(`leaf connection ${at}`, async () => (await edge.monitor.leafz()).leafs.length === count, TIMEOUT);
    }
  });
});

function monitorOf(lab: TestCluster, node: string) {
  const monitor = new NodeMonitor({ node, monitorPort: lab.ports(node).monitor });
  return { monitor, [Symbol.asyncDispose]: async () => monitor.close() };
}

function ask<T>(lab: TestCluster, question: (monitor: NodeMonitor) => Promise<T>): Promise<T[]> {
  return Promise.all(
    lab.nodes.map(async (node) => {
      await using asked = monitorOf(lab, node);
      return await question(asked.monitor);
    }),
  );
}
