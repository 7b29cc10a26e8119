import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { deriveRaftGroups, NO_RAFT_MEMORY, type RaftMemory } from './raft-groups.ts';
import { parseGroupId, type NodeView } from './raft-view.ts';
import type { RaftGroup } from './raft.ts';

/**
 * The moments at which the answers of three servers (nats-server 2.15.1) were recorded. The servers hold the stream
 * ORDERS (R3) with a consumer, and the stream SOLO (R1). n1 led ORDERS and was killed, n3 was elected, 100,000 messages
 * were stored, and n1 was started again. The recordings have only the fields of `NodeView`.
 */
type Look = 'healthy' | 'leaderKilled' | 'elected' | 'catchingUp' | 'recovered';
const looks = JSON.parse(readFileSync(new URL('./testdata/raft-looks.json', import.meta.url), 'utf8')) as Record<
  Look,
  NodeView[]
>;

function look(name: Look): NodeView[] {
  return structuredClone(looks[name]);
}

function after(...names: Look[]): RaftMemory {
  return names.reduce((memory, name) => deriveRaftGroups(look(name), memory).memory, NO_RAFT_MEMORY);
}

/** The same answers a second later. */
function later(views: NodeView[]): NodeView[] {
  for (const { jsz } of views) if (jsz) jsz.now = new Date(Date.parse(jsz.now) + 1_000).toISOString();
  return views;
}

function groupOf(groups: readonly RaftGroup[], id: string): RaftGroup {
  const group = groups.find((group) => group.id === id);
  if (group === undefined) throw new Error(`no ${id} among ${groups.map((group) => group.id).join(', ')}`);
  return group;
}

function rolesOf(group: RaftGroup): Record<string, string> {
  return Object.fromEntries(group.members.map((member) => [member.node, member.role]));
}

describe('recorded server answers', () => {
  test('a healthy cluster has one leader per group, and the groups are sorted', () => {
    const { groups } = deriveRaftGroups(look('healthy'), NO_RAFT_MEMORY);

    expect(groups.map((group) => [group.id, group.leader, group.term, group.replicas])).toEqual([
      ['meta', 'n3', expect.any(Number), 3],
      ['stream/ORDERS', 'n1', expect.any(Number), 3],
      ['consumer/ORDERS/billing', 'n2', expect.any(Number), 3],
      ['stream/SOLO', 'n2', null, 1],
    ]);
    expect(groupOf(groups, 'stream/ORDERS').quorum).toEqual({ needed: 2, online: 3, held: true });
    expect(groupOf(groups, 'stream/SOLO').members).toEqual([{ node: 'n2', role: 'leader', behind: 0, percent: 100 }]);
  });

  test('a member that is reported only by its peer id keeps its name and counts for the quorum', () => {
    const views = look('leaderKilled').map((view) => ({ ...view, peerId: `id of ${view.node}` }));
    const streams = views.flatMap(({ jsz }) => jsz?.account_details[0]?.stream_detail ?? []);
    for (const { cluster } of streams.filter(({ name }) => name === 'ORDERS')) {
      const unnamed = { name: 'Server name unknown at this time', peer: 'id of n1', current: false, offline: true };
      if (cluster) Object.assign(cluster, { leader: null, replicas: [unnamed] });
    }

    const { groups } = deriveRaftGroups(views, NO_RAFT_MEMORY);

    expect(rolesOf(groupOf(groups, 'stream/ORDERS'))).toEqual({ n1: 'offline', n2: 'follower', n3: 'follower' });
  });

  test('a server that has recovered a replica, but has no assignment for it yet, is not its leader', () => {
    const views = look('healthy');
    for (const { node, jsz } of views)
      for (const stream of jsz?.account_details[0]?.stream_detail ?? []) {
        stream.cluster = { raft_group: null, leader: node, leader_since: null, replicas: [] };
        Object.assign(stream, { stream_raft_group: null, consumer_raft_groups: [] });
        for (const consumer of stream.consumer_detail) consumer.cluster = null;
      }

    const { groups } = deriveRaftGroups(views, NO_RAFT_MEMORY);

    expect(groups.slice(1).map(({ id, leader, members }) => [id, leader, members.length])).toEqual([
      ['stream/ORDERS', null, 3],
      ['consumer/ORDERS/billing', null, 3],
      ['stream/SOLO', 'n2', 1],
    ]);
  });

  test('a consumer has the replicas of its stream, also if it was first seen with one member', () => {
    const views = look('healthy');
    const streams = views.flatMap(({ jsz }) => jsz?.account_details[0]?.stream_detail ?? []);
    for (const consumer of streams.flatMap((stream) => stream.consumer_detail))
      consumer.config = { durable_name: consumer.name, num_replicas: 0 };
    const memory = after('healthy');
    const seenAlone = memory.groups.map((group) => ({ ...group, replicas: 1 }));

    const { groups } = deriveRaftGroups(views, { ...memory, groups: seenAlone });

    expect(groupOf(groups, 'consumer/ORDERS/billing').replicas).toBe(3);
  });

  test('servers before 2.10.17, without /raftz, tell leaders and members but no terms', () => {
    const views = look('healthy').map((view) => ({ ...view, raftz: null }));

    const { groups } = deriveRaftGroups(views, NO_RAFT_MEMORY);

    expect(groups.map((group) => [group.id, group.leader, group.term, group.members.length])).toEqual([
      ['meta', 'n3', null, 3],
      ['stream/ORDERS', 'n1', null, 3],
      ['consumer/ORDERS/billing', 'n2', null, 3],
      ['stream/SOLO', 'n2', null, 1],
    ]);
  });

  test('a killed leader is offline, even if the other servers still name it as leader', () => {
    const { groups } = deriveRaftGroups(look('leaderKilled'), after('healthy'));

    const orders = groupOf(groups, 'stream/ORDERS');
    expect(orders.leader).toBeNull();
    expect(rolesOf(orders)).toEqual({ n1: 'offline', n2: 'follower', n3: 'follower' });
    expect(orders.quorum).toEqual({ needed: 2, online: 2, held: true });
    expect(groupOf(groups, 'meta').leader).toBe('n3');
  });

  test('the elected leader is shown with its term', () => {
    const { groups } = deriveRaftGroups(look('elected'), after('healthy', 'leaderKilled'));

    expect(groupOf(groups, 'stream/ORDERS')).toMatchObject({ leader: 'n3', term: 2 });
  });

  test('counts the messages that a restarted node misses, even if the leader says current', () => {
    const views = later(look('catchingUp'));
    for (const view of views) {
      const orders = view.jsz?.account_details[0]?.stream_detail.find((stream) => stream.name === 'ORDERS');
      for (const replica of orders?.cluster?.replicas ?? []) replica.current = true;
    }

    const { groups } = deriveRaftGroups(views, after('healthy', 'leaderKilled', 'elected', 'catchingUp'));

    const member = groupOf(groups, 'stream/ORDERS').members.find((member) => member.node === 'n1');
    expect(member?.role).toBe('catching-up');
    expect(member?.behind).toBe(100_000);
    expect(member?.percent).toBe(0);
  });

  test('a restarted node is a follower again once it has every message', () => {
    const { groups } = deriveRaftGroups(look('recovered'), after('healthy', 'elected', 'catchingUp'));

    expect(rolesOf(groupOf(groups, 'stream/ORDERS'))).toEqual({ n1: 'follower', n2: 'follower', n3: 'leader' });
  });
});

describe('members that are down or miss data', () => {
  test('lists an R1 stream without a leader when its node is down', () => {
    const views = down(look('healthy'), 'n2');

    const { groups } = deriveRaftGroups(views, after('healthy'));

    expect(groupOf(groups, 'stream/SOLO')).toMatchObject({
      leader: null,
      replicas: 1,
      term: null,
      quorum: { needed: 1, online: 0, held: false },
      members: [{ node: 'n2', role: 'offline', behind: null, percent: null }],
    });
  });

  test('lists all groups as offline and without quorum when every node is down', () => {
    const views = down(look('healthy'), 'n1', 'n2', 'n3');

    const { groups } = deriveRaftGroups(views, after('healthy'));

    expect(groups.map((group) => group.id)).toHaveLength(4);
    expect(groups.flatMap((group) => group.members.map((member) => member.role))).not.toContain('follower');
    expect(groups.some((group) => group.quorum.held)).toBe(false);
  });

  test('removes a stream and its consumers when a ready member no longer has the stream', () => {
    const views = down(look('healthy'), 'n1');
    for (const view of views) {
      for (const account of view.jsz?.account_details ?? []) {
        account.stream_detail = account.stream_detail.filter((stream) => stream.name !== 'ORDERS');
      }
    }

    const { groups } = deriveRaftGroups(views, after('healthy'));

    expect(groups.map((group) => group.id)).toEqual(['meta', 'stream/SOLO']);
  });

  test('a ready member without the stream is behind by all its messages', () => {
    const views = look('recovered');
    const n1 = views.find((view) => view.node === 'n1');
    for (const account of n1?.jsz?.account_details ?? []) account.stream_detail = [];

    const { groups } = deriveRaftGroups(views, after('recovered'));

    const member = groupOf(groups, 'stream/ORDERS').members.find((member) => member.node === 'n1');
    expect(member).toEqual({ node: 'n1', role: 'catching-up', behind: 100_050, percent: 0 });
  });
});

test('ignores a peer without a known name and keeps the known members', () => {
  const unnamed = 'Server name unknown at this time (peerID: cnrtt3eg)';
  const views: NodeView[] = JSON.parse(
    JSON.stringify(look('healthy')).replaceAll('"name":"n2"', `"name":"${unnamed}"`),
  );

  const { groups } = deriveRaftGroups(views, after('healthy'));

  expect(Object.keys(rolesOf(groupOf(groups, 'stream/ORDERS')))).toEqual(['n1', 'n2', 'n3']);
});

describe('isolated leaders', () => {
  test('if two nodes claim to lead, the one with the newer term is the leader', () => {
    const views = look('elected').filter((view) => view.node !== 'n1');
    const old = look('healthy').filter((view) => view.node === 'n1');

    const { groups } = deriveRaftGroups([...old, ...views], after('healthy'));

    expect(groupOf(groups, 'stream/ORDERS')).toMatchObject({ leader: 'n3', term: 2 });
  });

  test('a group has no leader while its old leader is isolated from the other two nodes', () => {
    const views = look('healthy').map((view) => ({ ...view, routes: view.node === 'n1' ? [] : ['n2', 'n3'] }));

    const { groups } = deriveRaftGroups(views, after('healthy'));

    const orders = groupOf(groups, 'stream/ORDERS');
    expect(orders).toMatchObject({ leader: null, quorum: { needed: 2, online: 2, held: true } });
    expect(rolesOf(orders)).toEqual({ n1: 'offline', n2: 'follower', n3: 'follower' });
    expect(groupOf(groups, 'meta')).toMatchObject({ leader: 'n3', quorum: { held: true } });
    expect(rolesOf(groupOf(groups, 'meta'))).toEqual({ n1: 'offline', n2: 'follower', n3: 'leader' });
  });

  test('a leader has no quorum when three running servers cannot reach each other', () => {
    const views = look('healthy').map((view) => ({ ...view, routes: [] }));

    const { groups } = deriveRaftGroups(views, after('healthy'));

    expect(groupOf(groups, 'stream/ORDERS')).toMatchObject({ leader: 'n1', quorum: { online: 1, held: false } });
  });

  test('a leader keeps leading with one follower when the link to the other is cut', () => {
    const ways: Record<string, string[]> = { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2'] };
    const views = look('healthy').map((view) => ({ ...view, routes: ways[view.node] ?? [] }));

    const { groups } = deriveRaftGroups(views, after('healthy'));

    expect(groupOf(groups, 'stream/ORDERS')).toMatchObject({ leader: 'n1', quorum: { online: 2, held: true } });
    expect(rolesOf(groupOf(groups, 'stream/ORDERS'))).toEqual({ n1: 'leader', n2: 'follower', n3: 'offline' });
  });
});

describe('how far a member is behind', () => {
  test('the first answer shows a follower as catching up if the leader says so', () => {
    const { groups } = deriveRaftGroups(look('catchingUp'), NO_RAFT_MEMORY);

    expect(rolesOf(groupOf(groups, 'stream/ORDERS'))['n1']).toBe('catching-up');
  });

  test('gives the same result when it reads the same answers again', () => {
    const views = later(look('recovered'));
    stored(views, 'n3', { last_seq: 100_400, messages: 100_400 });
    stored(views, 'n2', { last_seq: 100_350, messages: 100_350 });

    const first = deriveRaftGroups(views, after('recovered'));
    const second = deriveRaftGroups(views, first.memory);

    expect(second.groups).toEqual(first.groups);
    expect(rolesOf(groupOf(second.groups, 'stream/ORDERS'))['n2']).toBe('follower');
  });

  test('messages that arrive between two answers do not make a follower late', () => {
    const views = later(look('recovered'));
    stored(views, 'n3', { last_seq: 100_400, messages: 100_400 });
    stored(views, 'n2', { last_seq: 100_350, messages: 100_350 });

    const { groups } = deriveRaftGroups(views, after('recovered'));

    expect(rolesOf(groupOf(groups, 'stream/ORDERS'))['n2']).toBe('follower');
  });

  test('a follower is late if it misses messages that the leader had at the last check', () => {
    const views = later(look('recovered'));
    stored(views, 'n3', { last_seq: 100_400, messages: 100_400 });
    stored(views, 'n2', { last_seq: 60_000, messages: 60_000 });

    const { groups } = deriveRaftGroups(views, after('recovered'));

    const member = groupOf(groups, 'stream/ORDERS').members.find((member) => member.node === 'n2');
    expect(member).toMatchObject({ role: 'catching-up', behind: 40_400, percent: 59 });
  });

  test('a replica with missing messages is late, even if its last sequence is right', () => {
    const views = later(look('recovered'));
    stored(views, 'n2', { messages: 50_050 });

    const { groups } = deriveRaftGroups(views, after('recovered'));

    const member = groupOf(groups, 'stream/ORDERS').members.find((member) => member.node === 'n2');
    expect(member).toMatchObject({ role: 'catching-up', behind: 50_000 });
  });
});

test('leader, quorum and roles of a group are consistent, whichever nodes answer', async () => {
  const state = fc.constantFrom<NodeView['state']>('ready', 'joining', 'down');
  const name = fc.constantFrom<Look>('healthy', 'leaderKilled', 'elected', 'catchingUp', 'recovered');
  const routes = fc.option(fc.subarray(['n1', 'n2', 'n3']), { nil: null });
  const step = fc.record({ name, states: fc.tuple(state, state, state), routes: fc.tuple(routes, routes, routes) });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 4 }), (steps) => {
      let memory = NO_RAFT_MEMORY;
      for (const { name: from, states, routes: ways } of steps) {
        const views = look(from).map((view, at) => ({
          ...view,
          state: states[at] ?? 'down',
          routes: ways[at] ?? null,
        }));
        const derived = deriveRaftGroups(views, memory);
        memory = derived.memory;
        for (const group of derived.groups) {
          const up = new Set(views.filter((view) => view.state !== 'down').map((view) => view.node));
          const leaders = group.members.filter((member) => member.role === 'leader').map((member) => member.node);
          expect(leaders).toEqual(group.leader === null ? [] : [group.leader]);
          expect(group.leader === null || up.has(group.leader)).toBe(true);
          expect(group.quorum.held).toBe(group.quorum.online >= group.quorum.needed);
          expect(group.quorum.online).toBeLessThanOrEqual(group.members.filter((member) => up.has(member.node)).length);
          expect(new Set(group.members.map((member) => member.node)).size).toBe(group.members.length);
          for (const member of group.members) {
            if (!up.has(member.node)) expect(member.role).toBe('offline');
            if (member.role === 'catching-up') expect(member.percent ?? 0).toBeLessThan(100);
          }
        }
      }
    }),
  );
});

test('parses valid group ids and nothing else', () => {
  expect(parseGroupId('consumer/ORDERS/billing')).toMatchObject({
    kind: 'consumer',
    stream: 'ORDERS',
    consumer: 'billing',
  });
  expect(parseGroupId('meta')?.kind).toBe('meta');
  expect(['', 'stream', 'stream/', 'stream/a/b', 'consumer/a', 'consumer/a/b/c', 'other/a'].map(parseGroupId)).toEqual(
    Array(7).fill(null),
  );
});

function down(views: NodeView[], ...nodes: string[]): NodeView[] {
  return views.map((view) =>
    nodes.includes(view.node) ? { node: view.node, state: 'down', jsz: null, raftz: null, routes: null } : view,
  );
}

function stored(views: NodeView[], node: string, state: { last_seq?: number; messages?: number }): void {
  const streams = views.find((view) => view.node === node)?.jsz?.account_details[0]?.stream_detail;
  const orders = streams?.find((stream) => stream.name === 'ORDERS');
  if (orders === undefined) throw new Error(`no ORDERS on ${node}`);
  Object.assign(orders.state, state);
}
