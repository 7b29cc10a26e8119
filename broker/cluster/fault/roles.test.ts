import { describe, expect, test } from 'vitest';
import { sitesOf, type LabSite } from '../lab/model/lab-shape.ts';
import type { NodeState } from '../lab/model/node.ts';
import { sampleGroup } from '../lab/model/testing/samples.ts';
import type { NodeControl } from '../lab/node-supervisor.ts';
import type { RaftGroup, RaftMember } from '../raft/model/raft.ts';
import { aimLinks, directionsOf, linksAcross, nameLinks } from './link-aims.ts';
import type { LinkAim, NodeAim } from './model/fault.ts';
import { Roles } from './roles.ts';
import { TouchedDisks } from './touched-disks.ts';

const ready: NodeState = { at: 'ready', since: 0, pid: 1 };

function group(id: string, roles: Record<string, RaftMember['role']>): RaftGroup {
  const members = Object.entries(roles).map(([node, role]) => ({ node, role, behind: null, percent: null }));
  const leader = members.find(({ role }) => role === 'leader')?.node ?? null;
  return sampleGroup({ id, kind: id === 'meta' ? 'meta' : 'stream', leader, members });
}

function context(groups: RaftGroup[], loadNode: string | null = null) {
  let looks = 0;
  return {
    nodes: ['n1', 'n2', 'n3'],
    sites: sitesOf(3),
    node: () => ({ state: ready }) as NodeControl,
    loadNode: () => loadNode,
    groups: async () => {
      looks += 1;
      return groups;
    },
    looks: () => looks,
    programs: { names: async () => [] },
    consumer: () => Promise.reject(new Error('no consumer is asked for')),
  };
}

const orders = group('stream/ORDERS', { n1: 'catching-up', n2: 'leader', n3: 'follower' });
const meta = group('meta', { n1: 'leader', n2: 'follower', n3: 'follower' });
const by = (node: string): NodeAim => ({ by: 'node', node });

describe('aims of nodes', () => {
  test.each<{ aim: NodeAim; node: string }>([
    { aim: by('n3'), node: 'n3' },
    { aim: { by: 'leader', group: 'stream/ORDERS' }, node: 'n2' },
    { aim: { by: 'follower', group: 'stream/ORDERS' }, node: 'n3' },
    { aim: { by: 'follower', group: 'meta' }, node: 'n2' },
    { aim: { by: 'meta-leader' }, node: 'n1' },
    { aim: { by: 'load-client' }, node: 'n3' },
  ])('$aim is $node', async ({ aim, node }) => {
    expect(await new Roles(context([orders, meta], 'n3')).node(aim)).toBe(node);
  });

  test.each<{ aim: NodeAim; code: string }>([
    { aim: by('n4'), code: 'node-unknown' },
    { aim: { by: 'leader', group: 'ORDERS' }, code: 'group-unknown' },
    { aim: { by: 'leader', group: 'stream/LOST' }, code: 'aim-unresolved' },
    { aim: { by: 'follower', group: 'stream/LOST' }, code: 'aim-unresolved' },
    { aim: { by: 'meta-leader' }, code: 'group-unknown' },
    { aim: { by: 'load-client' }, code: 'aim-unresolved' },
  ])('$aim is refused with $code', async ({ aim, code }) => {
    const lost = group('stream/LOST', { n1: 'offline', n2: 'unknown', n3: 'catching-up' });

    await expect(new Roles(context([lost])).node(aim)).rejects.toMatchObject({ code });
  });

  test('reads the Raft groups only once for all aims of a recipe', async () => {
    const asked = context([orders, meta]);
    const roles = new Roles(asked);

    const nodes = await roles.all([{ by: 'meta-leader' }, { by: 'leader', group: 'stream/ORDERS' }, by('n1')]);

    expect(nodes).toEqual(['n1', 'n2']);
    expect(asked.looks()).toBe(1);
  });
});

describe('aims of links', () => {
  test.each<{ aim: LinkAim; ids: string[]; forward: string[]; name: string }>([
    { aim: { from: by('n1'), to: by('n2') }, ids: ['n1-n2'], forward: ['up'], name: 'n1 → n2' },
    { aim: { from: by('n2'), to: by('n1') }, ids: ['n1-n2'], forward: ['down'], name: 'n2 → n1' },
    { aim: { from: by('n1'), to: by('n3') }, ids: ['n3-n1'], forward: ['down'], name: 'n1 → n3' },
    { aim: { around: by('n2') }, ids: ['n1-n2', 'n2-n3'], forward: ['down', 'up'], name: 'routes of n2 (out)' },
    { aim: { client: by('n3') }, ids: ['client-n3'], forward: ['up'], name: 'client link of n3 (to the node)' },
  ])('$name', async ({ aim, ids, forward, name }) => {
    const links = await aimLinks('A cut', aim, new Roles(context([])));

    expect(links.map((link) => link.id)).toEqual(ids);
    expect(links.flatMap((link) => directionsOf(link, 'forward'))).toEqual(forward);
    expect(links.flatMap((link) => directionsOf(link, 'both'))).toEqual(links.flatMap(() => ['up', 'down']));
    expect(nameLinks(links, 'forward')).toBe(name);
  });

  /** n1 and n2 in the region east, n3 in west, and the edge shop with n4. */
  const sites: LabSite[] = [
    { name: 'east', kind: 'region', nodes: ['n1', 'n2'] },
    { name: 'west', kind: 'region', nodes: ['n3'] },
    { name: 'shop', kind: 'edge', nodes: ['n4'] },
  ];
  const apart = new Roles({ ...context([]), nodes: ['n1', 'n2', 'n3', 'n4'], sites });

  test.each<{ aim: LinkAim; links: string[]; name: string }>([
    { aim: { site: 'shop' }, links: ['n4-n1 up', 'n4-n2 up'], name: 'connections of shop (out)' },
    {
      aim: { site: 'east' },
      links: ['n1-n3 up', 'n2-n3 up', 'n3-n1 down', 'n3-n2 down', 'n4-n1 down', 'n4-n2 down'],
      name: 'connections of east (out)',
    },
    { aim: { from: by('n1'), site: 'west' }, links: ['n1-n3 up', 'n3-n1 down'], name: 'n1 → west' },
    { aim: { from: by('n3'), to: by('n2') }, links: ['n2-n3 down', 'n3-n2 up'], name: 'n3 → n2' },
    { aim: { from: by('n1'), to: by('n4') }, links: ['n4-n1 down'], name: 'n1 → n4' },
  ])('between sites: $name', async ({ aim, links, name }) => {
    const aimed = await aimLinks('A cut', aim, apart);

    expect(aimed.map((link) => `${link.id} ${directionsOf(link, 'forward').join(' ')}`)).toEqual(links);
    expect(nameLinks(aimed, 'forward')).toBe(name);
  });

  test.each<{ aim: LinkAim; reason: string }>([
    { aim: { site: 'north' }, reason: 'the sites of the lab are east, west, shop' },
    { aim: { from: by('n1'), site: 'east' }, reason: 'n1 is in east' },
    { aim: { from: by('n3'), site: 'shop' }, reason: 'n3 has no link to shop' },
    { aim: { from: by('n3'), to: by('n4') }, reason: 'n3 and n4 have no link between them' },
  ])('refuses: $reason', async ({ aim, reason }) => {
    await expect(aimLinks('A cut', aim, apart)).rejects.toMatchObject({
      code: 'fault-impossible',
      details: { reason },
    });
  });

  test('a split closes only the links between nodes of different groups', () => {
    const pairs = [
      { from: 'n1', to: 'n2' },
      { from: 'n1', to: 'n3' },
      { from: 'n1', to: 'n4' },
    ];

    expect(linksAcross(pairs, sites).map(({ id }) => id)).toEqual(['n1-n2', 'n1-n3', 'n3-n1', 'n4-n1']);
  });
});

describe('changes to the disks of several replicas', () => {
  const whole = group('stream/ORDERS', { n1: 'follower', n2: 'leader', n3: 'follower' });

  test('refuses a second replica until the first has recovered, unless the user allows it', async () => {
    const disks = new TouchedDisks(context([orders]), []);
    await disks.touch(['n1'], 'refuse');

    await expect(disks.touch(['n3'], 'refuse')).rejects.toMatchObject({
      code: 'second-replica',
      details: { node: 'n3', touched: ['n1'] },
    });
    await disks.touch(['n3'], 'touch');

    expect(disks.touched).toEqual(['n1', 'n3']);
  });

  test('allows a second replica when the first has caught up', async () => {
    const disks = new TouchedDisks(context([whole]), ['n1']);

    await disks.touch(['n3'], 'refuse');

    expect(disks.touched).toEqual(['n3']);
  });

  test('refuses two nodes in one fault', async () => {
    const disks = new TouchedDisks(context([whole]), []);

    await expect(disks.touch(['n1', 'n2'], 'refuse')).rejects.toMatchObject({
      details: { node: 'n2', touched: ['n1'] },
    });
  });

  test('allows two changes to the same node', async () => {
    const disks = new TouchedDisks(context([orders]), []);
    await disks.touch(['n1'], 'refuse');

    await expect(disks.touch(['n1'], 'refuse')).resolves.toBeTypeOf('function');
  });

  test('refuses a replica while another one is behind for any other reason', async () => {
    const disks = new TouchedDisks(context([orders]), []);

    await expect(disks.touch(['n3'], 'refuse')).rejects.toMatchObject({ details: { touched: ['n1'] } });
  });

  test('does not count a change that was not made', async () => {
    const disks = new TouchedDisks(context([whole]), []);
    const release = await disks.touch(['n1'], 'refuse');

    release();

    expect(disks.touched).toEqual([]);
  });
});
