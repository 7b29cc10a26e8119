import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { startConfiguredCluster, until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import { openWith } from '#features/connection/service/testing/open-with.ts';
import type { Host } from '#features/contracts.ts';
import { forTarget } from '#features/diagnosis/model/for-target.ts';
import { onLab, pinnedTo, quickLab } from '#features/member/service/testing/member-lab.ts';
import { memberGone } from '../model/checks/member-gone.ts';
import type { ClusterSnapshot } from '../model/cluster-snapshot.ts';
import { findingsAbout } from '../model/findings-about.ts';
import { judgeHealth } from '../model/judge-health.ts';
import { readSnapshot } from '../model/snapshot-file.ts';

/*
 * These tests use the reports of running servers. Instead of waiting five minutes, they make the times in the reports
 * that much older.
 */
const LONG_MS = 5 * 60_000;

async function snapshotOf(host: Host): Promise<ClusterSnapshot> {
  const packed = await host.call('health.picture', null);
  return readSnapshot(gunzipSync(Buffer.from(packed, 'base64')).toString(), 'the test');
}

/** Returns the snapshot as it would be if the node had stayed down for five more minutes, with no change of leaders. */
function later(snapshot: ClusterSnapshot, node: string): ClusterSnapshot {
  const aged: unknown = JSON.parse(JSON.stringify(snapshot), (key, value: unknown) => {
    if (key === 'leader_since' && typeof value === 'string') return new Date(Date.parse(value) - LONG_MS).toISOString();
    const { name, active = 0 } = (value ?? {}) as { name?: string; active?: number };
    return name === node && active > 0 ? { ...(value as object), active: active + LONG_MS * 1e6 } : value;
  });
  return { ...(aged as ClusterSnapshot), at: snapshot.at + LONG_MS };
}

function judged(snapshot: ClusterSnapshot) {
  const { findings, checks } = judgeHealth(snapshot).report;
  return {
    findings: findings.filter(({ code }) => code === memberGone.code),
    result: checks.find(({ code }) => code === memberGone.code)?.result,
  };
}

test('a server of another cluster that is gone is named, and the request of the way out makes its stream whole', async () => {
  const names = ['a', 'b', 'c', 'd'];
  await using cluster = await startConfiguredCluster(names, { cluster: 'shop' });
  const app = await cluster.servers[0].connect({ user: 'app', pass: 'app' });
  const manager = await jetstreamManager(app, { checkAPI: false });
  await until('the stream', () => manager.streams.add({ name: 'ORDERS', num_replicas: 3 }).catch(() => null));
  await until('an ack', () => jetstream(app).publish('ORDERS', '', { msgID: 'first' }));
  const replicas = async () => (await manager.streams.info('ORDERS').catch(() => null))?.cluster?.replicas ?? [];
  const gone = await until('a follower', async () => (await replicas()).find(({ name }) => name !== 'a')?.name);
  cluster.servers[names.indexOf(gone)]?.signal('SIGTERM');
  await until('it is missed', async () => (await replicas()).find(({ name, current }) => name === gone && !current));
  const url = `127.0.0.1:${cluster.servers[0].clientPort}`;
  await using lab = await openWith({
    app: { url, user: 'app', password: 'app' },
    sys: { url, user: 'sys', password: 'sys' },
  });

  let wayOut = '';
  for (const id of ['context/app', 'context/sys'] as const) {
    const now = await until(`a report with a meta leader, for ${id}`, async () => {
      const snapshot = await snapshotOf(lab.core.hostFor('cli', id)).catch(() => null);
      return snapshot?.groups.every(({ leader }) => leader !== null) ? snapshot : null;
    });
    const aged = later(now, gone);
    const { findings } = judged(aged);

    expect(judged(now).findings, id).toEqual([]);
    expect(findings, id).toMatchObject([{ severity: 'warning', about: { kind: 'node', node: gone } }]);
    expect(findings[0]?.ways[1]).toMatchObject({ command: null, nats: [`nats server cluster peer-remove ${gone}`] });
    wayOut = findings[0]?.ways[1]?.text ?? '';
    if (id === 'context/app')
      expect(findingsAbout({ kind: 'stream', stream: 'ORDERS' }, findings, aged)).toEqual(findings);
  }
  const [, body = '', subject = ''] = /send (\{.*\}) to (\S+)\. /.exec(wayOut) ?? [];
  await (await cluster.servers[0].connect({ user: 'sys', pass: 'sys' })).request(subject, body, { timeout: 10_000 });

  expect(wayOut).toContain('a stream with its only replica there comes back empty');
  await until('three current replicas on the others', async () => {
    const followers = (await replicas()).filter(({ name, current }) => name !== gone && current);
    return followers.length === 2 || null;
  });
  expect((await manager.streams.info('ORDERS')).state.messages).toBe(1);
  expect(judged(later(await snapshotOf(lab.core.hostFor('cli', 'context/sys')), gone))).toEqual({
    findings: [],
    result: 'ok',
  });
});

test.for(['replace', 'remove'])(
  'the way out "%s" for a node of the lab runs, and loses only what it names',
  { timeout: 120_000 },
  async (verb) => {
    await using lab = await CliLab.up();
    const connection = await connect({ servers: [0, 1, 2].map((offset) => `127.0.0.1:${lab.firstPort + offset}`) });
    const manager = await jetstreamManager(connection, { timeout: 20_000 });
    await manager.streams.add({ name: 'SAFE', num_replicas: 3 });
    const gone = (await manager.streams.add({ name: 'SINGLE' })).cluster?.leader ?? '';
    for (const name of ['SAFE', 'SINGLE'])
      await until(`an ack of ${name}`, () => jetstream(connection).publish(name, '', { msgID: 'first' }));
    const file = join(lab.workspace, 'cluster.json');
    const audit = async () => {
      await lab.run('audit', '--save', file);
      return readSnapshot(readFileSync(file, 'utf8'), file);
    };
    await until('Jetlab knows both streams', async () => (await audit()).groups.length === 3);
    await lab.run('stop', gone);
    const now = await until('a meta leader', async () => {
      const snapshot = await audit();
      return snapshot.groups.some(({ kind, leader }) => kind === 'meta' && leader !== null) && snapshot;
    });

    const { findings } = forTarget(judgeHealth(later(now, gone)).report, { context: null, workspace: null }, null);
    const finding = findings.find(({ code }) => code === memberGone.code);
    const wayOut = finding?.ways.find(({ command }) => command?.startsWith(`jetlab node ${verb} ${gone}`));

    expect(judged(now)).toEqual({ findings: [], result: 'ok' });
    expect(finding?.cause).toContain(`${gone} has been down for 5 min`);
    expect(wayOut?.text).toMatch(new RegExp(`That deletes the storage of ${gone}, with the only copy of SINGLE$`));
    expect(await lab.shell(wayOut?.command ?? '')).toMatchObject({ code: 0 });
    const messagesIn = (name: string) => until(name, async () => (await manager.streams.info(name)).state.messages);
    expect([await messagesIn('SAFE'), await messagesIn('SINGLE')]).toEqual([1, 0]);
    expect(judged(later(await audit(), gone))).toEqual({ findings: [], result: 'ok' });
    await connection.close();
  },
);

test.for([
  ['replace', 'n3', 'n4'],
  ['remove', 'n4', 'n3'],
] as const)('for the dead spare of a replacement, the way out "%s %s" keeps the data', async ([kind, node, holder]) => {
  await using lab = await quickLab({ healthTimings: { lastingMs: 1_000 } });
  const on = onLab(lab);
  await on.addStream('ONE', pinnedTo('n3'), 200, 200_000);
  const first = on.change({ kind: 'replace', node: 'n3' }).catch(() => null);
  const isMoving = () => on.operation.value?.steps.some((step) => step.kind === 'catch-up' && step.state === 'running');
  await until('the replica moves', isMoving, { everyMs: 1 });
  await lab.call('node.kill', { node: 'n4' });
  await first;
  await on.leaderOf('meta');

  const [finding] = judged(later(await snapshotOf(lab.core.hostFor('cli')), 'n4')).findings;
  const { result } = await on.change({ kind, node }, node);

  const commands = finding?.ways.map(({ command }) => command);
  expect(commands).toEqual([
    'jetlab start n4',
    'jetlab node replace n3',
    expect.stringMatching(/^jetlab node remove n4/),
  ]);
  expect(JSON.stringify(finding)).not.toContain('only copy');
  expect(result?.groups[0]).toMatchObject({ label: 'ONE', members: [holder], isLost: false });
  expect(await on.messagesOf('ONE')).toBe(200);
});
