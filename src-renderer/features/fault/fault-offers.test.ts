import { expect, test } from 'vitest';
import { n2n3, sampleInjection } from '#broker/cluster/fault/testing/sample-injection.ts';
import { NAMED_SHAPES, sitesOf } from '#broker/cluster/lab/model/lab-shape.ts';
import { sampleGroup, sampleLab, sampleLink } from '#broker/cluster/lab/model/testing/samples.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { World } from '#renderer/state/world.ts';
import { faultOffers } from './fault-offers.ts';

const group = (id: string, leader: string | null): RaftGroup => {
  const stream = id === 'meta' ? null : id.slice('stream/'.length);
  return sampleGroup({ id, kind: id === 'meta' ? 'meta' : 'stream', label: stream ?? 'Meta', stream, leader });
};
const lab = sampleLab({ meta: { leader: 'n2', term: 1, since: 0 } });
/** Builds a partial `World` with only the fields that the palette's fault entries read. */
const world = (over: Partial<World> = {}) =>
  ({
    isConnected: true,
    isLive: true,
    site: { kind: 'lab' },
    lab,
    groups: [group('meta', 'n2'), group('stream/ORDERS', 'n3')],
    streams: [],
    load: { at: 'idle' },
    faults: [],
    ...over,
  }) as Partial<World> as World;
const titled = (title: string, over: Partial<World> = {}) =>
  faultOffers(world(over)).find((offer) => offer.title === title);

test('offers faults by role and names the node that has the role now', () => {
  expect(titled('Cut the leader of ORDERS off')?.detail).toBe('n3 now');
  expect(titled('Black hole a follower of ORDERS')?.detail).toBe('n1 now');
  expect(titled('Isolate the meta leader')?.detail).toBe('n2 now');
});

test('offers no fault for a role that no node has', () => {
  expect(titled('Isolate the node my load is on')).toBeUndefined();
  expect(titled('Cut the leader of ORDERS off', { groups: [group('stream/ORDERS', null)] })).toBeUndefined();
});

test('gives each fault its command, with the role as target', () => {
  expect(titled('Cut the leader of ORDERS off')?.cli).toBe('jetlab fault add split leader:ORDERS');
  expect(titled('Black hole a follower of ORDERS')?.cli).toBe(
    'jetlab fault add split follower:ORDERS --how black-hole',
  );
  expect(titled('Delay n2–n3 by 120 ms')?.cli).toBe('jetlab fault add link.latency n2 n3 --delay 120ms');
  expect(titled('Split the cluster 1 | 1 | 1')?.cli).toBe('jetlab fault add split n1 n2 n3');
  expect(titled('Connect nodes only through n2')?.cli).toBe('jetlab fault add split.hub n2');
});

test('offers the faults of each site, and of each node that can be parted from the other region', () => {
  const sites = sitesOf(NAMED_SHAPES.regions);
  const join = { ...sampleLink('n4-n1'), id: 'west-east', from: 'west', to: 'east', kind: 'gateway' as const };
  const apart = { lab: { ...lab, sites, joins: [join] } };

  expect(titled('Cut west off', apart)?.cli).toBe('jetlab fault add link.cut site:west');
  expect(titled('Limit the connections of west to 64 kB/s', apart)?.cli).toBe(
    'jetlab fault add link.bandwidth site:west --rate 64000',
  );
  expect(titled('Cut n1 off from west', apart)?.cli).toBe('jetlab fault add link.cut n1 site:west');
});

test('offers bad clients for each consumer, but only in search results', () => {
  const billing: RaftGroup = {
    ...group('stream/ORDERS', 'n3'),
    id: 'consumer/ORDERS/billing',
    kind: 'consumer',
    consumer: 'billing',
  };
  const offers = faultOffers(world({ groups: [billing] })).filter(({ cli }) => cli?.includes('fault add consumer.'));

  expect(offers.map(({ title, cli }) => [title, cli])).toEqual([
    ['Make a client of billing never ack', 'jetlab fault add consumer.silent ORDERS/billing'],
    ['Make a client of billing nak', 'jetlab fault add consumer.nak ORDERS/billing'],
    ['Make a client of billing slower than ack_wait', 'jetlab fault add consumer.slow ORDERS/billing'],
    ['Publish a poison message for billing', 'jetlab fault add consumer.poison ORDERS/billing'],
    ['Crash a client of billing that holds 10', 'jetlab fault add consumer.crash ORDERS/billing'],
  ]);
  expect(offers.every(({ onlyWhenSought }) => onlyWhenSought)).toBe(true);
});

test('requires holding the button for a fault that kills all nodes', () => {
  const offers = faultOffers(world());

  expect(offers.filter((offer) => offer.kind === 'hold').map((offer) => offer.title)).toEqual(['Kill all nodes']);
});

test('offers to clear active faults first, and to rejoin nodes that are cut off', () => {
  const cut = sampleInjection({ kind: 'link.cut', link: n2n3 }, { title: 'n2–n3 cut', resolved: ['n2-n3'] });

  expect(titled('Clear all faults')).toBeUndefined();
  expect(faultOffers(world({ faults: [cut] }))[0]).toMatchObject({ title: 'Clear all faults', detail: '1 fault set' });
  expect(titled('Clear n2–n3 cut', { faults: [cut] })?.cli).toBe(`jetlab fault clear ${cut.id}`);
  expect(titled('Rejoin n3', { faults: [cut] })).toBeDefined();
  expect(titled('Cut n2–n3', { faults: [cut] })).toBeUndefined();
});

test('offers no fault at a past moment or while the cluster is stopped', () => {
  expect(faultOffers(world({ isLive: false }))).toEqual([]);
  expect(faultOffers(world({ lab: { ...lab, phase: 'off' } }))).toEqual([]);
});
