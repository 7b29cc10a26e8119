import { expect, test } from 'vitest';
import { SYSTEM_USER } from '#broker/cluster/config/index.ts';
import { startTestCluster, until } from '#broker/testing/index.ts';
import type { ObservedMessage } from '../model/observed.ts';
import { RaftSniffer } from './raft-sniffer.ts';
import { compareKills } from './testing/watched-kills.ts';

test('the replay of an election has exactly the votes that another subscriber heard', () => compareKills(1));

test('tells that votes may be missing if a candidate asks before its inbox is known', async () => {
  await using lab = await startTestCluster();
  const observed: ObservedMessage[] = [];
  const late: string[] = [];
  const sniffer = new RaftSniffer({
    servers: lab.nodes.map((node) => ({ node, address: `127.0.0.1:${lab.ports(node).directClient}` })),
    login: { user: SYSTEM_USER, password: lab.secrets.systemPassword },
    subscriptionsOf: () => Promise.reject(new Error('no answer')),
    onMessage: (_, message) => observed.push(message),
    onLateInbox: (_, candidate) => late.push(candidate),
  });
  sniffer.listenTo([{ raft: '_meta_', members: lab.nodes, appendsAt: lab.nodes, isElecting: false }]);
  await until('a heartbeat is heard', () => observed.some(({ kind }) => kind === 'append'));

  const system = await lab.connectSystem('n1');
  await system.request('$JS.API.META.LEADER.STEPDOWN', '{}', { timeout: 5_000 });

  const request = await until('a request for votes is heard', () => observed.find(({ kind }) => kind === 'request'));
  await until('the new leader is heard', () =>
    observed.some((item) => item.kind === 'append' && item.from === request.from && item.term === request.term),
  );
  await sniffer.close();
  expect(late).toEqual([request.from]);
});
