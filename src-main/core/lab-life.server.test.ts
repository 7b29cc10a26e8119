import { once } from 'node:events';
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import type { NodeState } from '#broker/cluster/lab/model/node.ts';
import { findBlockWithSpare, until } from '#broker/testing/index.ts';
import { newStreamConfig } from '#features/config/model/stream/index.ts';
import { TestCore, testWorkspace } from './testing/test-core.ts';

const pidsOf = (nodes: readonly { state: NodeState }[]): number[] =>
  nodes.flatMap(({ state }) => ('pid' in state ? [state.pid] : []));

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

test('ends all servers when the broker host is killed, reports the crash and can start again', async () => {
  await using lab = await TestCore.ready();
  const { nodes } = await lab.waitForLab('ready', (snapshot) => snapshot.phase === 'ready');
  const servers = pidsOf(nodes);
  expect(servers).toHaveLength(3);
  const { pid } = brokerHostOf(lab);

  process.kill(pid, 'SIGKILL');

  const failed = await lab.waitForLab('failed', (snapshot) => snapshot.phase === 'failed');
  expect(failed.failure).toMatchObject({ code: 'broker-host-gone' });
  expect(failed.nodes.map((node) => node.state.at)).toEqual(['crashed', 'crashed', 'crashed']);
  await until('its servers have ended', () => !servers.some(isAlive));
  const events = lab.feed('timeline.live', null);
  expect(events.items.filter((e) => e.kind === 'node.crashed')).toHaveLength(3);

  await lab.call('lab.start', null);
  expect(pidsOf((await lab.waitForLab('ready again', (snapshot) => snapshot.phase === 'ready')).nodes)).toHaveLength(3);
});

test('uses the next free ports if a port is in use, and names the program that uses it', async () => {
  const base = await findBlockWithSpare();
  const holder = createServer().listen(base + 1, '127.0.0.1');
  await once(holder, 'listening');
  await using lab = await TestCore.ready({ firstPort: base });

  const { ports, notices } = await lab.waitForLab('ready', (snapshot) => snapshot.phase === 'ready');
  expect(ports.base).toBeGreaterThan(base);
  expect(ports.moved?.port).toBe(base + 1);
  const [notice] = notices;
  expect(notice?.text).toContain(`Port ${base + 1} is in use by`);
  if (process.platform === 'linux') expect(notice?.text).toContain(`pid ${process.pid}`);
  expect(holder.listening).toBe(true);
  await lab.call('lab.dismissNotice', { id: notice?.id ?? '' });
  await lab.waitForLab('no notice', (snapshot) => snapshot.notices.length === 0);

  await lab.call('lab.stop', null);
  holder.close();
});

test('keeps its ports over its own restarts, and returns to the first ones after a stop', async () => {
  const first = await findBlockWithSpare();
  const holder = createServer().listen(first, '127.0.0.1');
  await once(holder, 'listening');
  await using lab = await TestCore.ready({ firstPort: first });
  const base = async () => (await lab.waitForLab('ready', ({ phase }) => phase === 'ready')).ports.base;
  const moved = await base();
  await once(holder.close(), 'close');

  await lab.call('labState.save', { name: 'One', note: '' });
  expect(await base()).toBe(moved);
  await lab.call('lab.setPersistence', { persistence: 'ephemeral' });
  expect(await base()).toBe(moved);

  await lab.call('lab.stop', null);
  await lab.call('lab.start', null);
  expect(await base()).toBe(first);
});

test('fails to start if a port from the settings is in use, and names the port', async () => {
  const base = 4_970;
  const holder = createServer().listen(base, '127.0.0.1');
  // A failure to listen is fine too: then another program already uses the port.
  await Promise.race([once(holder, 'listening'), once(holder, 'error')]);
  const place = testWorkspace();
  {
    await using first = await TestCore.open({ workspace: place.path, env: { JETLAB_NATS_SERVER: '/nowhere' } });
    await first.call('settings.update', { portBase: base, startWithApp: false });
  }
  await using lab = await TestCore.open({ workspace: place.path });

  await expect(lab.core.labReady()).rejects.toMatchObject({ code: 'port-in-use', details: { port: base } });

  const failed = await lab.waitForLab('failed', (snapshot) => snapshot.phase === 'failed');
  expect(failed.failure).toMatchObject({ code: 'port-in-use' });
  holder.close();
  place.remove();
});

test('starts an ephemeral lab empty, and keeps the persistent streams for later', async () => {
  await using lab = await TestCore.ready();
  const streams = lab.topic('stream.list', null);
  await lab.call('stream.create', { ...newStreamConfig('event-log'), name: 'KEPT', subjects: ['kept'] });

  await lab.call('lab.setPersistence', { persistence: 'ephemeral' });
  await lab.waitForLab('ready', (snapshot) => snapshot.phase === 'ready' && snapshot.persistence === 'ephemeral');
  await until('an empty list', () => streams.value.length === 0);
  await lab.call('stream.create', { ...newStreamConfig('event-log'), name: 'PASSING', subjects: ['passing'] });

  await lab.call('lab.setPersistence', { persistence: 'persistent' });
  await until('only what was kept', () => streams.value.map((stream) => stream.name).join() === 'KEPT');

  await expect(lab.call('lab.reset', { confirm: 'yes' })).rejects.toMatchObject({ code: 'confirmation-mismatch' });
  await lab.call('lab.reset', { confirm: 'reset' });
  await lab.waitForLab('ready', (snapshot) => snapshot.phase === 'ready');
  await until('an empty list again', () => streams.value.length === 0);
});

test('a later start has the groups elect at once and says so, but not while elections are shown', async () => {
  await using lab = await TestCore.ready();
  await lab.call('stream.create', { ...newStreamConfig('event-log'), name: 'KEPT', subjects: ['kept'] });
  const events = lab.feed('timeline.live', null);
  const restarted = async (): Promise<string> => {
    const before = events.items.length;
    await lab.call('lab.stop', null);
    await lab.call('lab.start', null);
    const ready = () => events.items.slice(before).find(({ kind }) => kind === 'lab.ready');
    return (await until('the lab is ready', ready)).text;
  };

  // Restarts the lab until Jetlab reports that it triggered an early election. On a very busy machine the servers can
  // reach their own election timeout first.
  await expect
    .poll(restarted, { timeout: 120_000 })
    .toMatch(/Jetlab asked (the Raft group|\d+ Raft groups) to elect a leader at once/);
  lab.topic('election.heard', { group: 'meta' });
  expect(await restarted()).not.toContain('Raft group');
});

test('the last known streams are there while the lab is off, until their data is deleted', async () => {
  await using lab = await TestCore.ready();
  await lab.call('stream.create', { ...newStreamConfig('event-log'), name: 'KEPT', subjects: ['kept'] });
  await lab.call('lab.stop', null);
  const known = lab.topic('stream.lastKnown', null);
  expect(known.value).toMatchObject([{ name: 'KEPT', subjects: ['kept'], messages: 0 }]);

  await lab.call('lab.reset', { confirm: 'reset' });
  expect(known.value).toEqual([]);
});

test('a stop during the start ends all servers and frees their ports', async () => {
  await using lab = await TestCore.open();
  const started = lab.core.labReady().catch((error: unknown) => error);
  await lab.waitForLab('processes', (snapshot) => pidsOf(snapshot.nodes).length === 3);

  await lab.call('lab.stop', null);

  expect(await started).toMatchObject({ code: 'node-wrong-state' });
  const { phase, nodes } = await lab.waitForLab('off', (snapshot) => snapshot.phase === 'off');
  expect({ phase, pids: pidsOf(nodes) }).toEqual({ phase: 'off', pids: [] });
  const again = createServer().listen(lab.firstPort, '127.0.0.1');
  await once(again, 'listening');
  again.close();
});

// A shell script takes the place of a server that cannot start.
test.skipIf(process.platform === 'win32')(
  'fails to start if a server exits, and shows the server’s own error',
  async () => {
    const place = testWorkspace();
    await using lab = await TestCore.open({
      env: { ...process.env, JETLAB_NATS_SERVER: brokenServer(place.path) },
      timings: { backOff: { delaysMs: [10], limit: 2, windowMs: 60_000, healthyMs: 60_000 } },
    });

    const refusal: unknown = await lab.core.labReady().catch((error: unknown) => error);

    expect(refusal).toMatchObject({
      code: 'node-exited-at-start',
      details: { fatal: expect.stringContaining('no luck today') as string },
    });
    const failed = await lab.waitForLab('failed', (snapshot) => snapshot.phase === 'failed');
    expect(failed.failure?.message).toContain('no luck today');
    expect(failed.boot.find((step) => step.state === 'failed')?.id).toBe('processes');
    place.remove();
  },
);

test('fails to start without a nats-server program, and marks that step as failed', async () => {
  await using lab = await TestCore.open({ env: { ...process.env, JETLAB_NATS_SERVER: '/nowhere/nats-server' } });

  await expect(lab.core.labReady()).rejects.toMatchObject({
    code: expect.stringMatching(/^server-program-/) as string,
  });

  const failed = await lab.waitForLab('failed', (snapshot) => snapshot.phase === 'failed');
  expect(failed.boot[0]).toMatchObject({ id: 'server-program', state: 'failed' });
  expect(failed.nodes.every((node) => node.state.at === 'stopped')).toBe(true);
});

function brokerHostOf(lab: TestCore): { pid: number } {
  const text = readFileSync(join(lab.workspace, 'lab', 'broker-host.json'), 'utf8');
  return (JSON.parse(text) as { brokerHost: { pid: number } }).brokerHost;
}

function brokenServer(folder: string): string {
  const path = `${folder} nats-server`;
  const log = '[1] 2026/11/21 01:02:03.123456 [FTL] no luck today';
  writeFileSync(
    path,
    `#!/bin/sh\ncase "$1" in -v|--version|version) echo "nats-server: v2.15.1"; exit 0;; esac\necho "${log}" >&2\nexit 1\n`,
  );
  chmodSync(path, 0o755);
  return path;
}

test.skipIf(process.platform === 'darwin')(
  'refuses a lab that is too large for the free memory before it starts',
  async () => {
    await using lab = await TestCore.open({ startsLab: false });
    using memory = vi.spyOn(process, 'availableMemory').mockReturnValue(100 * 1024 ** 2);

    await expect(lab.core.labReady()).rejects.toMatchObject({ code: 'lab-too-large', details: { nodes: 3 } });
    await expect(lab.call('lab.resize', { size: 5 })).rejects.toMatchObject({
      message: 'A lab of 5 nodes does not fit into the memory: it needs 252 MB more, and 105 MB are free.',
    });

    expect(memory).toHaveBeenCalled();
    expect(lab.topic('lab.snapshot', null).value.nodes.every(({ state }) => state.at === 'stopped')).toBe(true);
  },
);
