import { expect, test } from 'vitest';
import { sampleGroup } from '#broker/cluster/lab/model/testing/samples.ts';
import { PLAIN } from '#cli/format/style.ts';
import { connectionError } from '#features/connection/model/errors.ts';
import type { TargetServers } from '#features/target/model/servers.ts';
import { remoteStatusLines } from './format-remote-status.ts';

const server = (name: string): TargetServers['servers'][number] => ({
  name,
  cluster: 'shop',
  version: '2.12.0',
  facts: {
    startedAt: 0,
    cpuPercent: 3,
    memoryBytes: 2_000_000,
    connections: 7,
    slowConsumers: 0,
    routes: [],
    gateways: [],
    leafs: [],
  },
});
const member = (node: string, role: 'leader' | 'offline') => ({ node, role, behind: null, percent: null });
const members = [member('a', 'leader'), member('b', 'offline')];
const meta = { ...sampleGroup({ id: 'meta', kind: 'meta', leader: 'a', members }), account: null };

test('a server that is down counts, and the meta leader is named', () => {
  const lines = remoteStatusLines(
    'ngs',
    { at: 0, servers: [server('a')], groups: [meta], problem: null, system: null },
    PLAIN,
  );

  expect(lines.slice(0, 3).map((line) => line.split(/ {2,}/))).toEqual([
    ['connection', 'ngs'],
    ['servers', '1 of 2 answer'],
    ['meta leader', 'a'],
  ]);
  expect(lines.at(-1)).toMatch(/^b +.*does not answer/);
});

test('what a login may not see is unknown, with the reason', () => {
  const problem = connectionError('system-account-needed', { connection: 'ngs' }).toData();
  const servers = [{ ...server('a'), facts: null }];

  const lines = remoteStatusLines('ngs', { at: 0, servers, groups: [], problem, system: null }, PLAIN);

  expect(lines.join('\n')).toContain('1 known');
  expect(lines.join('\n')).not.toMatch(/electing|does not answer|none/);
  expect(lines.at(-2)).toContain(problem.message);
});
