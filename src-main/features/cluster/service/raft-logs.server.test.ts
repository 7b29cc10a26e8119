import { expect, test } from 'vitest';
import type { RaftLog } from '#broker/cluster/raft/model/raft.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { newStreamConfig } from '#features/config/model/stream/index.ts';

const indexOf = (log: RaftLog | null, node: string): number | null => {
  const word = log?.peers.find((peer) => peer.node === node)?.word;
  return word?.at === 'told' ? word.peer.last.index : null;
};

test('shows the Raft logs of all peers, through the kill of the leader until they are equal', async () => {
  await using lab = await TestCore.ready();
  const orders = { ...newStreamConfig('event-log'), name: 'ORDERS', subjects: ['orders'], num_replicas: 3 };
  await lab.call('stream.create', orders);
  const log = lab.topic('raft.log', { group: 'stream/ORDERS' });
  const lastSeen = () => JSON.stringify(log.value);
  const before = await until(
    'three peers tell their logs',
    () => (log.value?.leader && log.value.peers.every((peer) => peer.word.at === 'told') ? log.value : null),
    { lastSeen },
  );
  const killed = before.leader ?? '';

  await lab.call('node.kill', { node: killed });

  const silent = await until(
    'the killed peer tells nothing',
    () => (log.value?.peers.find((peer) => peer.node === killed)?.word.at === 'down' ? log.value : null),
    { lastSeen },
  );
  expect(silent.quorum).toMatchObject({ needed: 2, online: 2, held: true });
  await until(
    'another leads in a later term, by the votes that are reported',
    () => {
      const { leader = null, term, peers = [] } = log.value ?? {};
      const votes = peers.flatMap(({ word }) => (word.at === 'told' ? [word.peer.votedFor] : []));
      return leader !== null && leader !== killed && (term ?? 0) > (before.term ?? 0) && votes.includes(leader);
    },
    { lastSeen },
  );

  await lab.call('node.start', { node: killed });

  await until(
    'three logs end at one index, in one term',
    () => {
      const peers = log.value?.peers ?? [];
      const ends = peers.map(({ node }) => indexOf(log.value, node));
      const terms = peers.map(({ word }) => (word.at === 'told' ? word.peer.term : null));
      return ends.length === 3 && ends[0] !== null && new Set(ends).size === 1 && new Set(terms).size === 1;
    },
    { lastSeen },
  );
});

test('has no Raft log for an unknown group', async () => {
  await using lab = await TestCore.open({ startsLab: false });

  expect(lab.topic('raft.log', { group: 'stream/NOTHING' }).value).toBeNull();
});
