import { expect, test } from 'vitest';
import { Jsz } from '#broker/cluster/monitor/model/jsz.ts';
import { wrongMetaSizes } from './meta-size.ts';

const { signal } = new AbortController();

test('names the nodes that count too few members, but not those that do not answer', async () => {
  const sizes: Record<string, number | null> = { n1: 5, n2: 3, n3: 5, n4: 1, n5: null };
  const monitorOf = (node: string) => {
    const cluster_size = sizes[node];
    return typeof cluster_size === 'number' ? counting([cluster_size]) : null;
  };

  expect(await wrongMetaSizes(Object.keys(sizes), monitorOf, signal, { forMs: 0, pauseMs: 0 })).toEqual(['n2', 'n4']);
  const unclustered = { jsz: async () => Jsz.parse({}) };
  expect(await wrongMetaSizes(['n1'], () => unclustered, signal)).toEqual([]);
});

test('waits for a new leader that has not heard every member yet', async () => {
  const monitor = counting([1, 2]);

  expect(await wrongMetaSizes(['n1', 'n2'], (node) => (node === 'n1' ? monitor : null), signal)).toEqual([]);
});

/** A node that reports these meta group sizes, one for each request. */
function counting(sizes: number[]) {
  return { jsz: async () => Jsz.parse({ meta_cluster: { name: 'lab', cluster_size: sizes.shift() } }) };
}
