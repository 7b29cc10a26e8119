import { once } from 'node:events';
import { connect } from 'node:net';
import { afterEach, describe, expect, onTestFinished, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import type { FaultRecipe } from './model/fault.ts';
import { between, node, FaultCluster } from './testing/fault-cluster.ts';

/* n1, n2 and n3 are in the region east, n4 in the region west, and n5 is the edge shop, joined to east. */
const bench = forAllTests(() =>
  FaultCluster.open({
    regions: [
      { name: 'east', nodes: 3 },
      { name: 'west', nodes: 1 },
    ],
    edges: ['shop'],
  }),
);
afterEach(async () => {
  await bench.injector.clearAll();
  await until('every recovery is checked', () => bench.healed.every((word) => !word.endsWith('pending')), {
    lastSeen: () => bench.healed,
  });
  expect(bench.healed.filter((word) => !word.endsWith(': proved'))).toEqual([]);
});

const seed = 1;

describe('each fault between sites is proved', () => {
  test.each<{ recipe: FaultRecipe; title: string; evidence: RegExp }>([
    {
      recipe: { kind: 'link.bandwidth', link: { site: 'shop' }, direction: 'both', bytesPerSecond: 200_000 },
      title: 'connections of shop 200 kB/s',
      evidence: /^shop → east: \d+ kB\/s measured .* 200 kB\/s expected\. east → shop: \d+ kB\/s measured/,
    },
    {
      recipe: { kind: 'link.bandwidth', link: { site: 'west' }, direction: 'backward', bytesPerSecond: 500_000 },
      title: 'connections of west (in) 500 kB/s',
      evidence: /^east → west: \d+ kB\/s measured .* 500 kB\/s expected\.$/,
    },
    {
      recipe: { kind: 'link.latency', link: { site: 'west' }, direction: 'both', ms: 60, jitterMs: 20, seed },
      title: 'connections of west +60 ± 20 ms',
      evidence: /^west–east and back: \d+ ms measured, \d+ ms expected/,
    },
    {
      recipe: { kind: 'link.hold', link: { site: 'shop' }, direction: 'backward' },
      title: 'connections of shop (in) held',
      evidence: /^east → shop: Jetlab sent \d+ messages in 700 ms; 0 arrived, 0 bytes passed\.$/,
    },
    {
      recipe: { kind: 'link.slow-close', link: { site: 'west' }, delayMs: 200 },
      title: 'connections of west closed 200 ms late',
      evidence: /^west–east: the end of a connection came back after \d+ ms, 400 ms expected\.$/,
    },
    {
      recipe: { kind: 'link.cut', link: { site: 'east' } },
      title: 'connections of east cut',
      evidence: /^No server lists a connection between east and west\. No server lists .* between east and shop\.$/,
    },
  ])('$title', async ({ recipe, title, evidence }) => {
    const injection = await bench.prove(recipe);

    expect(injection.title).toBe(title);
    expect(injection.proof.evidence).toMatch(evidence);
    expect(injection.proof.state).toBe('proved');
  });
});

test('a node that is parted from the other region cannot send there, and still hears from there', async () => {
  const probe = await bench.context.probeRoute('n1', 'n4');
  if (probe === null) throw new Error('no messages pass between n1 and n4');
  const arrives = (way: 'forward' | 'backward') => {
    probe.send(way, 10);
    return probe.hasArrived(way, probe.arrived(way).messages + 1, 500);
  };

  const injection = await bench.prove({ kind: 'link.cut', link: { from: node('n1'), site: 'west' } });

  expect(injection).toMatchObject({ title: 'n1–west cut', nodes: ['n1', 'n4'], proof: { state: 'proved' } });
  expect(await bench.context.dialledBy('n2')).toHaveLength(1);
  await until('n4 reaches n1 through another node', () => arrives('backward'));
  expect(await arrives('forward')).toBe(false);
  probe.close();
});

test('refuses a limit of a link that carries no messages, and names the one that does', async () => {
  const [used] = await bench.context.dialledBy('n5');
  const other = ['n1', 'n2', 'n3'].find((name) => name !== used?.link?.to) ?? '';

  const limiting = bench.inject({
    kind: 'link.bandwidth',
    link: between(other, 'n5'),
    direction: 'both',
    bytesPerSecond: 64_000,
  });

  await expect(limiting).rejects.toThrow(`pass the link ${used?.link?.id} now`);
  expect(bench.injector.set).toEqual([]);
});

test('silent connections between sites end, and a client that is silent for longer stays', async () => {
  const clients = await Promise.all(
    ['n1', 'n5'].map(async (name) => {
      const socket = connect(bench.lab.ports(name).client, '127.0.0.1');
      const client = { socket, heard: '' };
      onTestFinished(() => void socket.destroy());
      await once(
        socket.setEncoding('utf8').on('data', (text) => (client.heard += String(text))),
        'data',
      );
      socket.write('CONNECT {"verbose":false}\r\nPING\r\n');
      return client;
    }),
  );

  await bench.prove({ kind: 'node.pause', aim: node('n4') });
  const hole = await bench.prove({ kind: 'link.black-hole', link: { site: 'shop' } });
  await until('n1 has left the paused n4', async () => (await bench.context.dialledBy('n1')).length === 0);
  await until('each client has ignored four pings', () =>
    clients.every(({ heard }) => /Stale|(?:PING.*){4}/s.test(heard)),
  );

  expect(hole.proof.state).toBe('proved');
  for (const { heard } of clients) expect(heard).not.toContain('Stale');
});
