import { expect, test } from 'vitest';
import type { Connection } from '#domain/connection/connection.ts';
import { sampleLab, sampleNode } from '#domain/lab/testing/samples.ts';
import { commandHere } from './command-site.ts';
import type { World } from './world.ts';

const lab = sampleLab({ nodes: [sampleNode('n1')] });
const connection: Connection = {
  ...{ id: 'context/ngs', label: 'ngs', description: '', colour: null, urls: ['nats://10.0.0.1:4222'] },
  ...{ login: 'credentials', isSelected: false, mayChange: true, problem: null },
};
const on = (over: Partial<Connection>): World['site'] => ({
  ...{ kind: 'remote', connection: { ...connection, ...over }, at: 'open', since: 0, problem: null, server: null },
});

test('commands of jetlab and nats reach the servers of the window, or are not shown', () => {
  const shown = (site: World['site']) =>
    ['jetlab why ORDERS', 'jetlab kill n1', 'nats stream purge ORDERS --force'].map((one) =>
      commandHere({ site, lab }, one),
    );

  expect(shown({ kind: 'lab' })).toEqual([
    ...['jetlab why ORDERS', 'jetlab kill n1'],
    `nats stream purge ORDERS --force --server nats://127.0.0.1:${lab.nodes[0]?.ports.client}`,
  ]);
  expect(shown(on({}))).toEqual([
    ...['jetlab why ORDERS --context ngs', null, 'nats stream purge ORDERS --force --context ngs'],
  ]);
  expect(shown(on({ id: 'own/1', label: 'my shop' }))).toEqual([
    ...["jetlab why ORDERS --context 'own/my shop'", null, null],
  ]);
  expect(shown({ kind: 'lab', workspace: '/data/my shop' })[0]).toBe("jetlab why ORDERS --workspace '/data/my shop'");
  expect(shown(undefined)).toEqual([null, null, null]);
});
