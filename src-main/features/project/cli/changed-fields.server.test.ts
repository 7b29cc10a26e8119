import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { cloneShop } from './testing/shop.ts';

const PLAIN = { nodes: 1, stream: '', consumer: '', bucket: '', store: '' };
const FULL = {
  nodes: 1,
  stream: 'consumer_limits: { inactive_threshold: 1h, max_ack_pending: 7 }, metadata: { team: a }',
  consumer: 'backoff: [1s, 5s], max_deliver: 4',
  bucket: 'metadata: { team: a }, republish: { src: $KV.b.>, dest: seen.> }, description: a, maxBytes: 1MB, ttl: 1h',
  store: 'metadata: { team: a }, description: a, maxBytes: 1MB, compression: true',
};

/** Returns a function that writes the files of a project, runs `up --apply`, and reads the lab's configurations. */
function projectIn(computer: Awaited<ReturnType<typeof cloneShop>>) {
  const folder = join(computer.home, 'team');
  mkdirSync(folder);
  return async ({ nodes, stream, consumer, bucket, store }: typeof PLAIN) => {
    const project = [
      `jetlab: project\ndesign: design.yaml\nlab: { nodes: ${nodes} }`,
      `buckets: [{ bucket: b, ${bucket} }]\nobjectStores: [{ bucket: o, ${store} }]`,
    ];
    const design = [
      `version: 1\nname: a\nstreams: [{ name: A, subjects: [a], ${stream} }]`,
      `consumers: [{ stream: A, durable_name: c, ${consumer} }]`,
    ];
    writeFileSync(join(folder, 'jetlab.yaml'), project.join('\n'));
    writeFileSync(join(folder, 'design.yaml'), design.join('\n'));
    const { code, out, err } = await computer.jetlabIn(folder)('up', '--detach', '--apply');
    expect(code, err).toBe(0);
    await using client = await connect({ servers: out.match(/nats:\/\/[\d.:]+/g) ?? [] });
    const manager = await jetstreamManager(client);
    const streams = await Promise.all(['A', 'KV_b', 'OBJ_o'].map((name) => manager.streams.info(name)));
    return [...streams, await manager.consumers.info('A', 'c')].map(({ config }) => config);
  };
}

test.for([
  { order: 'removed and added again', first: FULL, between: PLAIN },
  { order: 'added and removed again', first: PLAIN, between: FULL },
])('after fields were $order, the lab has the configurations of a first `up`', async ({ first, between }) => {
  await using computer = await cloneShop();
  const pull = projectIn(computer);
  const fresh = await pull(first);

  expect(await pull(between)).not.toEqual(fresh);

  expect(await pull(first)).toEqual(fresh);
});

test('a first file that does not fit is named, with the number of objects before it', async () => {
  await using computer = await cloneShop();
  const folder = join(computer.home, 'team');
  mkdirSync(join(folder, 'files'), { recursive: true });
  const store = '{ bucket: o, maxBytes: 100kB, files: files }';
  writeFileSync(join(folder, 'jetlab.yaml'), `jetlab: project\nlab: { nodes: 1 }\nobjectStores: [${store}]`);
  writeFileSync(join(folder, 'files/a.txt'), 'small');
  writeFileSync(join(folder, 'files/b.bin'), new Uint8Array(300_000));

  const { code, out } = await computer.jetlabIn(folder)('up', '--detach');

  expect([code, out]).toEqual([1, expect.stringContaining('stopped at b.bin, after 1 new object.')]);
});

test('when the lab grows, a stream of the design keeps its one replica, and buckets get three', async () => {
  await using computer = await cloneShop();
  const pull = projectIn(computer);
  await pull(PLAIN);

  const configs = await pull({ ...PLAIN, nodes: 3 });

  expect(configs.slice(0, 3).map(({ num_replicas }) => num_replicas)).toEqual([1, 3, 3]);
});
