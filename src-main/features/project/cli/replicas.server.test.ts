import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { cloneShop } from './testing/shop.ts';

/** A project with a running lab of one node, whose stream ORDERS has one message. */
async function projectOfOneNode(computer: Awaited<ReturnType<typeof cloneShop>>) {
  const folder = join(computer.home, 'team');
  mkdirSync(folder);
  const jetlab = computer.jetlabIn(folder);
  const pull = (nodes: number, replicas: number): void => {
    writeFileSync(join(folder, 'jetlab.yaml'), `jetlab: project\ndesign: design.yaml\nlab: { nodes: ${nodes} }\n`);
    const stream = `{ name: ORDERS, subjects: [orders], num_replicas: ${replicas} }`;
    writeFileSync(join(folder, 'design.yaml'), `version: 1\nname: a\nstreams: [${stream}]\n`);
  };
  pull(1, 3);
  expect(await jetlab('up', '--detach')).toMatchObject({ code: 1, err: expect.stringContaining('`nodes: 3`') });
  pull(1, 1);
  expect((await jetlab('up')).code).toBe(0);
  expect((await jetlab('pub', 'orders', 'first')).code).toBe(0);
  return { jetlab, pull };
}

/**
 * Waits until ORDERS has three current replicas, and checks that it stores a second message.
 *
 * @param out the output of `up`, which has the addresses of the lab
 */
async function expectThreeReplicas(out: string): Promise<void> {
  await using client = await connect({ servers: out.match(/nats:\/\/[\d.:]+/g) ?? [] });
  const manager = await jetstreamManager(client, { checkAPI: false });
  await until('ORDERS has three current replicas', async () => {
    const { cluster } = await manager.streams.info('ORDERS');
    return cluster?.replicas?.filter(({ current }) => current).length === 2;
  });
  expect((await jetstream(client).publish('orders', 'second')).seq).toBe(2);
}

test('a project grows from one node to three, and later gives its stream three replicas', async () => {
  await using computer = await cloneShop();
  const { jetlab, pull } = await projectOfOneNode(computer);
  pull(3, 1);
  expect((await jetlab('up', '--apply')).code).toBe(0);

  pull(3, 3);
  const { code, out, err } = await jetlab('up', '--apply');

  expect(code, err).toBe(0);
  await expectThreeReplicas(out);
});

test('`up` succeeds only if a stream gets its replicas', async () => {
  await using computer = await cloneShop();
  const { jetlab, pull } = await projectOfOneNode(computer);
  // The resize gives the stream three replicas, and the next `up` scales it down to one.
  expect((await jetlab('resize', '3')).code).toBe(0);
  pull(3, 1);
  expect((await jetlab('up', '--apply')).code).toBe(0);

  pull(3, 3);
  const { code, out, err } = await jetlab('up', '--apply');

  // nats-server 2.15.1 does not finish scaling the stream up until a node is restarted. Other versions may not need the
  // restart.
  if (code !== 0) {
    expect(err).toMatch(/design\.yaml: ORDERS should have 3 replicas, but is still only on n\d/);
    expect((await jetlab('why', 'ORDERS')).out).toMatch(/It is still only on n\d/);
    expect((await jetlab('restart', /`jetlab restart (n\d)`/.exec(err)?.[1] ?? '')).code).toBe(0);
  }
  await expectThreeReplicas(out);
  expect((await jetlab('up')).out).toContain('The lab is as the project says.');
});
