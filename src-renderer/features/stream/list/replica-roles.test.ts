import { expect, test } from 'vitest';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { replicasOf } from './replica-roles.ts';

const stream = { name: 'ORDERS', leader: null, replicas: ['n1', 'n2', 'n3'] } as StreamSummary;
const groupOf = (roles: Record<string, string>) =>
  ({
    id: 'stream/ORDERS',
    members: Object.entries(roles).map(([node, role]) => ({ node, role, behind: null })),
  }) as RaftGroup;

test('shows every replica while only some nodes have loaded the stream', () => {
  const replicas = replicasOf(stream, [groupOf({ n2: 'follower' })]);

  expect(replicas.map(({ node }) => node)).toEqual(['n1', 'n2', 'n3']);
});

test('takes the roles from the Raft group when that is whole', () => {
  const replicas = replicasOf(stream, [groupOf({ n1: 'offline', n2: 'leader', n3: 'catching-up' })]);

  expect(replicas.map(({ role }) => role)).toEqual(['down', 'leader', 'catching-up']);
});
