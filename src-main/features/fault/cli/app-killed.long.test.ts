import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import { isAlive } from '#features/cluster/cli/processes.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { readRunFile } from '#platform/workspace/run-file.ts';

/*
 * Kills the host during a fault of each kind. After the next start, nothing of the fault must be left. Run by `npx
 * vitest run --project long app-killed`.
 */
function childrenOf(parent: number, entry: string): number[] {
  const listing = execFileSync('ps', ['-eo', 'pid=,ppid=,args='], { encoding: 'utf8' });
  return listing.split('\n').flatMap((line) => {
    const [, pid, of] = /^\s*(\d+)\s+(\d+)\s/.exec(line) ?? [];
    return Number(of) === parent && line.includes(entry) ? [Number(pid)] : [];
  });
}

/** A long timeout for `until`, because a command takes seconds on a busy machine. */
const PATIENT = { withinMs: 60_000 };

/**
 * Publishes messages and waits for each ack. It does not publish for a fixed time, because a busy machine may ack
 * nothing for seconds.
 */
async function publish(port: number, messages: number): Promise<void> {
  const connection = await connect({ servers: `127.0.0.1:${port}` });
  const client = jetstream(connection);
  for (let i = 0; i < messages; i += 1) {
    const ack = () => client.publish('orders.new', `order ${i}`, { msgID: `order-${i}` });
    await until(`order ${i} is acked`, ack, PATIENT);
  }
  await connection.close();
}

async function addConsumer(port: number): Promise<void> {
  const connection = await connect({ servers: `127.0.0.1:${port}` });
  const manager = await jetstreamManager(connection);
  await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: 'explicit', ack_wait: 2_000_000_000 });
  await connection.close();
}

const STORED = 300;

const pids = (lab: LabSnapshot) => lab.nodes.flatMap(({ state }) => ('pid' in state ? [state.pid] : []));

test.each([
  { before: [], fault: ['node.kill', 'leader:ORDERS'] },
  { before: [], fault: ['node.stop', 'n1'] },
  { before: [], fault: ['node.pause', 'leader:ORDERS'] },
  { before: [], fault: ['node.lame-duck', 'n2'] },
  { before: [], fault: ['node.restart', 'n2'] },
  { before: [], fault: ['cluster.kill-all'] },
  { before: [], fault: ['cluster.rolling-restart'] },
  { before: [], fault: ['link.cut', 'n1', 'n2'] },
  { before: [], fault: ['link.black-hole', 'client:n3'] },
  { before: [], fault: ['link.hold', 'around:n1', '--direction', 'forward'] },
  { before: [], fault: ['link.latency', 'n1', 'n2', '--delay', '200ms'] },
  { before: [], fault: ['link.bandwidth', 'n1', 'n2', '--rate', '10kB'] },
  { before: [], fault: ['link.slow-close', 'n1', 'n2', '--delay', '2s'] },
  { before: [], fault: ['link.slice', 'n1', 'n2', '--size', '10', '--delay', '5ms'] },
  { before: [], fault: ['split', 'n1', 'n2', 'n3'] },
  { before: [], fault: ['split.hub', 'n2', '--how', 'black-hole'] },
  { before: [['stop', 'n3']], fault: ['storage.wipe', 'n3', '--confirm', 'n3'] },
  { before: [], fault: ['storage.limit', 'n3', '--max-file', '40MB'] },
  {
    before: [['stop', 'n3']],
    fault: ['storage.damage', 'n3', '--stream', 'ORDERS', '--how', 'truncate', '--confirm', 'n3'],
  },
  { before: [], fault: ['storage.copy', 'n1', 'n2', 'n3'] },
  {
    before: [
      ['fault', 'add', 'storage.copy', 'n3'],
      ['stop', 'n3'],
    ],
    fault: ['storage.roll-back', 'n3', '--confirm', 'n3'],
  },
  { before: [], fault: ['leader.step-down', 'ORDERS'] },
  { before: [], fault: ['link.cut', 'client:leader:ORDERS'] },
  { before: [], fault: ['link.bandwidth', 'client:n2', '--rate', '10kB'] },
  { before: [], fault: ['consumer.silent', 'ORDERS/billing'] },
  { before: [], fault: ['consumer.nak', 'ORDERS/billing'] },
  { before: [], fault: ['consumer.crash', 'ORDERS/billing'] },
  { before: [], fault: ['consumer.slow', 'ORDERS/billing'] },
  { before: [], fault: ['consumer.poison', 'ORDERS/billing'] },
])('removes every trace of $fault after the host was killed', async ({ before, fault }) => {
  await using lab = await CliLab.make();
  expect(await lab.run('up', '--detach')).toMatchObject({ code: 0 });
  await lab.run('stream', 'add', 'ORDERS', '--subjects', 'orders.>');
  await publish(lab.firstPort, STORED);
  if (fault[0]?.startsWith('consumer.') === true) await addConsumer(lab.firstPort);
  for (const args of before) expect(await lab.run(...args)).toMatchObject({ code: 0 });
  const running = await lab.json<LabSnapshot>('status');

  const adding = lab.start('fault', 'add', ...fault, '--no-wait');
  const reported = await until(
    'the fault is reported, or done',
    async () => {
      const known = await lab.json<Injection[]>('fault', 'list', '--all');
      return known.find(({ recipe }) => recipe.kind === fault[0]);
    },
    PATIENT,
  );
  const client = reported.recipe.kind.startsWith('consumer.') ? [Number(reported.facts['pid'])] : [];
  const { pid } = await until('the run file', () => readRunFile(join(lab.workspace, 'run.json')));
  process.kill(pid, 'SIGKILL');
  await adding.ended();
  expect(await lab.run('up', '--detach')).toMatchObject({ code: 0 });

  const after = await lab.json<LabSnapshot>('status');
  expect(after).toMatchObject({ phase: 'ready', nodes: Array(3).fill({ state: { at: 'ready' } }) });
  expect([...pids(running), ...client].filter((item) => isAlive(item))).toEqual([]);
  expect((await lab.run('fault', 'list')).out).toBe('There are no active faults.\n');
  for (const node of ['n1', 'n2', 'n3']) {
    const dir = join(lab.workspace, 'lab', node);
    expect(readFileSync(join(dir, 'nats-server.conf'), 'utf8')).toMatch(/max_file_store: \d{10,}/);
    expect(readdirSync(dir).filter((name) => /^store\.(new|old|gone|copy\.new)$/.test(name))).toEqual([]);
    expect(existsSync(join(dir, 'store', 'jetstream'))).toBe(true);
  }
  await until(
    'every message, and all of three replicas',
    async () => {
      const [orders] = await lab.json<StreamSummary[]>('streams');
      return orders?.messages === STORED && orders.replicas.length === 3 ? orders : null;
    },
    PATIENT,
  );
  // Check that the old latency fault is gone. Adding a new one prints the round trip time from before it began, which
  // must be short. The effect of the new fault is not checked, because a busy machine may fail to prove it.
  const { out } = await lab.run('fault', 'add', 'link.latency', 'n1', 'n2', '--delay', '50ms', '--json');
  expect(Number(/\((\d+(?:\.\d+)?) ms before\)/.exec(out)?.[1])).toBeLessThan(200);
});

test('deletes the stream of an experiment and ends its processes after the host was killed', async () => {
  await using lab = await CliLab.up();
  await lab.run('stream', 'add', 'MINE', '--subjects', 'mine.>');
  const file = join(lab.workspace, 'cut off.yaml');
  writeFileSync(
    file,
    `name: Cut off
hypothesis: Nothing is left.
stream: { name: EXPERIMENT, subjects: [experiment.>], num_replicas: 3 }
publishers: [{ name: p1, subjects: [experiment.a], rate: 200 }]
consumers: [{ name: c1 }]
steps:
  - { do: wait, for: steady, within: 30s }
  - { do: inject, id: pause, fault: { kind: node.pause, aim: { by: leader, group: stream/EXPERIMENT } } }
  - { do: misbehave, id: nak, client: { kind: consumer.nak, consumer: c1 } }
  - { do: pause, for: 60s }
`,
  );
  const running = lab.start('experiment', 'run', file);
  await until('the fault is proved, and the clients run', async () => {
    const [known] = await lab.json<Injection[]>('fault', 'list');
    return known?.proof.state === 'proved';
  });
  const before = await lab.json<LabSnapshot>('status');
  const { pid } = await until('the run file', () => readRunFile(join(lab.workspace, 'run.json')));
  const clients = childrenOf(pid, 'experiment-clients.js');
  expect(clients).toHaveLength(1);

  process.kill(pid, 'SIGKILL');
  await running.ended();
  expect(await lab.run('up', '--detach')).toMatchObject({ code: 0 });

  await until(
    'the stream of the experiment is gone, the other one is there',
    async () => {
      const names = (await lab.json<StreamSummary[]>('streams')).map(({ name }) => name);
      return names.length === 1 && names[0] === 'MINE';
    },
    { everyMs: 500 },
  );
  const after = await lab.json<LabSnapshot>('status');
  expect(after.notices.map(({ text }) => text).join(' ')).toContain(
    'Jetlab stopped during the experiment Cut off. It has now deleted the stream EXPERIMENT of that run.',
  );
  expect([...pids(before), ...clients].filter((item) => isAlive(item))).toEqual([]);
  expect((await lab.run('fault', 'list')).out).toBe('There are no active faults.\n');
});
