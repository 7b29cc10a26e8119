import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { appendFileSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { NAMED_SHAPES } from '#broker/cluster/lab/model/lab-shape.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { findFreeBlock } from '#broker/cluster/ports/index.ts';
import { findFirstPortForAnyShape, findTestBlock, until } from '#broker/testing/index.ts';
import { ASKED, CliLab } from './testing/run-cli.ts';

/** Starts a lab with one node, and stores one message in its stream A. */
async function singleNode(): Promise<CliLab> {
  return shrinkAndFill(await CliLab.up());
}

async function shrinkAndFill(lab: CliLab): Promise<CliLab> {
  await lab.json('resize', '1');
  await lab.json('stream', 'add', 'A', '--subjects', 'a.>');
  await lab.json('pub', 'a.1', 'keep-me');
  return lab;
}

async function storedMessage(lab: CliLab, options = {}): Promise<string | undefined> {
  const connection = await connect({ port: lab.firstPort, ...options });
  try {
    const manager = await jetstreamManager(connection);
    return (await manager.streams.getMessage('A', { seq: 1 }))?.string();
  } finally {
    await connection.close();
  }
}

test('a damaged database changes neither shape, ports, logins, server lines nor data, and `up` says what happened', async () => {
  await using lab = await CliLab.make();
  const { base: port } = (await findFreeBlock({ wanted: null, nodes: ['n1', 'n2', 'n3'], from: 2_502 })).block;
  await lab.run('up', '--detach', '--port-base', String(port));
  await shrinkAndFill(lab);
  await lab.json('access', 'mode', 'users');
  await lab.shell('echo "max_payload: 2MB" | jetlab config -');
  await lab.run('down');
  writeFileSync(join(lab.workspace, 'jetlab.db'), randomBytes(40_000));

  const up = await lab.run('up', '--detach');

  expect(up.out).toMatch(/The database was damaged, so Jetlab moved it to jetlab\.db\.damaged-/);
  expect((await lab.json<LabSnapshot>('status')).nodes).toHaveLength(1);
  await expect(storedMessage(lab, { port })).rejects.toThrow(/authorization/i);
  expect(await storedMessage(lab, { port, user: 'lab', pass: 'lab' })).toBe('keep-me');
  expect((await lab.run('config')).out).toBe('max_payload: 2MB\n');
});

test.skipIf(process.platform === 'win32')('only its owner may read a file with a password of the lab', async () => {
  await using lab = await CliLab.up();

  await lab.shell('echo correct-horse | jetlab access user bob --password');

  const holders = ['jetlab.db', 'jetlab.db-wal', 'lab/setup.json', 'lab/n1/nats-server.conf']
    .map((name) => join(lab.workspace, name))
    .filter((file) => readFileSync(file).includes('correct-horse'));
  expect(holders.join()).toContain('jetlab.db');
  expect(holders.filter((file) => (statSync(file).mode & 0o077) !== 0)).toEqual([]);
});

test('without database and setup file the lab stays off, and a wrong shape is refused', async () => {
  await using lab = await singleNode();
  await lab.run('down');
  const setup = join(lab.workspace, 'lab/setup.json');
  rmSync(setup);
  rmSync(join(lab.workspace, 'jetlab.db'));

  for (const attempt of [['--detach'], ['--detach', '--ephemeral']]) {
    expect(await lab.run('up', ...attempt)).toMatchObject({ code: 1, err: expect.stringContaining('"size":1') });
  }
  writeFileSync(setup, '{"version":1,"size":3}');
  expect(await lab.run('up', '--detach')).toMatchObject({ code: 1, err: expect.stringContaining('a single server') });

  writeFileSync(setup, '{"version":1,"size":1}');
  expect(await lab.run('up', '--detach')).toMatchObject({ code: 0 });
  expect(await storedMessage(lab)).toBe('keep-me');
});

test('the refusal has the shape of a lab with an edge', async () => {
  await using lab = await CliLab.make(await findFirstPortForAnyShape());
  await lab.run('up', '--detach');
  await lab.json('resize', 'edge');
  await lab.run('down');
  for (const file of ['lab/setup.json', 'jetlab.db']) rmSync(join(lab.workspace, file));

  expect((await lab.run('up', '--detach')).err).toContain(JSON.stringify({ version: 1, size: NAMED_SHAPES.edge }));
});

test('a resize of the ephemeral lab does not cost the persistent streams', async () => {
  await using lab = await singleNode();
  await lab.run('down');
  await lab.run('up', '--detach', '--ephemeral');
  await lab.json('resize', '3');
  await lab.run('down');

  expect(await lab.run('up', '--detach', '--persistent')).toMatchObject({
    code: 1,
    err: expect.stringContaining('The stored streams of n1 belong to a single server, but the lab now has 3 nodes.'),
  });

  await lab.run('up', '--detach', '--ephemeral');
  await lab.json('resize', '1');
  await lab.run('down');
  await lab.run('up', '--detach', '--persistent');
  expect(await storedMessage(lab)).toBe('keep-me');
});

test('a host that is killed while it moves the streams brings the former lab back, which can then be resized', async () => {
  await using lab = await singleNode();
  await lab.json('stream', 'add', 'CARTS', '--subjects', 'carts', '--storage', 'memory');
  await lab.json('pub', 'carts', 'one');
  const read = (file: string) => JSON.parse(readFileSync(join(lab.workspace, file), 'utf8')) as Record<string, number>;

  const resize = lab.start('resize', '3');
  await until('the shape has changed', () => read('lab/setup.json')['size'] === 3, { everyMs: 2 });
  process.kill(read('run.json')['pid'] ?? Number.NaN, 'SIGKILL');
  await resize.ended();

  expect((await lab.run('up', '--detach')).out).toContain('Jetlab ended during the change to “3 nodes”');
  expect(await lab.json('stream', 'info', 'CARTS')).toMatchObject({ state: { messages: 1 } });
  expect(await storedMessage(lab)).toBe('keep-me');
  await lab.json('resize', '3');
  expect(await storedMessage(lab)).toBe('keep-me');

  await lab.json('access', 'mode', 'users');
  expect((await lab.run('state', 'restore', '1 node')).out).toContain(
    'now open instead of users: clients need no login',
  );
});

test('a listener is on loopback unless its host is written, and then each start and the audit say so', async () => {
  await using lab = await singleNode();
  const { base: port } = await findTestBlock(['n1']);
  const audit = async () => (await lab.run('audit')).out;

  const bare = await lab.shell(`echo 'mqtt { port: ${port} }' | jetlab config -`);
  expect(bare.out).toBe('All nodes were restarted, and use it now.\n');
  expect((await lab.run('config', '--node', 'n1')).out).toContain(`mqtt { host: "127.0.0.1", port: ${port} }`);
  expect(await audit()).not.toContain('Other machines');

  const written = await lab.shell(`echo 'mqtt { listen: "0.0.0.0:${port}" }' | jetlab config -`);
  const warning = `MQTT on 0.0.0.0:${port}. The lab asks for no login.`;
  expect(written.out).toContain(warning);
  await until('the audit names the port', async () => (await audit()).includes(`MQTT on 0.0.0.0:${port}`), ASKED);
  await lab.run('down');
  expect((await lab.run('up', '--detach')).out).toContain(warning);
});

// Runs only as root, who can mount a small tmpfs as the disk to fill.
test.runIf(process.platform === 'linux' && process.getuid?.() === 0)(
  'on a full disk the host goes on, commands name the disk, and nothing is lost',
  async ({ skip }) => {
    await using lab = await CliLab.make();
    if (spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=48m', 'tmpfs', lab.workspace]).status !== 0) skip();
    await using _unmount = {
      async [Symbol.asyncDispose]() {
        await lab.run('down');
        spawnSync('umount', ['--lazy', lab.workspace]);
      },
    };
    await lab.run('up', '--detach');
    await lab.json('stream', 'add', 'A', '--subjects', 'a.>', '--replicas', '3');
    await lab.json('pub', 'a.1', 'keep-me');
    const filler = join(lab.workspace, 'filler');
    const fill = () => expect(() => appendFileSync(filler, Buffer.alloc(64 * 1024 ** 2))).toThrow(/ENOSPC/);
    fill();
    const full = `The disk of ${lab.workspace} is full.`;

    expect(await lab.run('access', 'mode', 'users')).toMatchObject({ code: 1, err: expect.stringContaining(full) });
    expect(await lab.run('audit')).toMatchObject({ code: 1, err: expect.stringContaining(full) });
    expect((await lab.json<LabSnapshot>('status')).phase).toBe('ready');

    let said = '';
    // Publishes until a publish fails. The first few can succeed although the disk is full, because a server acks some
    // messages before it writes them.
    const refused = await until('a publish fails', async () => {
      const answer = await lab.run('pub', 'a.2', 'x'.repeat(100_000));
      said += answer.out;
      return answer.code === 0 ? null : answer;
    });
    expect(said).not.toContain('no consumer wants it');
    expect(refused).toMatchObject({ code: 1, err: expect.stringContaining(full) });
    await lab.json('kill', 'n1');
    // Accept both outcomes: a server that fails frees a little disk space, so the start may succeed.
    expect((await lab.run('start', 'n1')).err).toMatch(/^$|The disk of .* is full/);
    fill();
    expect((await lab.run('events')).out).toContain('n1 killed');
    await until('the status names the disk', async () => (await lab.run('status')).out.includes(full), ASKED);
    await lab.run('down');
    fill();
    expect(await lab.run('up', '--detach')).toMatchObject({ code: 1, err: expect.stringContaining(full) });

    rmSync(filler);
    expect(await lab.run('up', '--detach')).toMatchObject({ code: 0 });
    expect(await until('the stream has a leader', () => storedMessage(lab).catch(() => null))).toBe('keep-me');
    expect(readdirSync(lab.workspace, { recursive: true }).filter((name) => String(name).endsWith('.new'))).toEqual([]);
  },
);
