import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  watch,
  writeFileSync,
} from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { isAlive } from '#features/cluster/cli/processes.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { readRunFile } from '#platform/workspace/run-file.ts';
import { CliLab, type Answer, type RunningCommand } from './testing/run-cli.ts';

const MESSAGES = 60;

const configHome = mkdtempSync(join(tmpdir(), 'jetlab-config-'));
let lab: CliLab;
let backup: string;
beforeAll(async () => {
  vi.stubEnv('XDG_CONFIG_HOME', configHome);
  lab = await CliLab.up();
  backup = join(lab.workspace, 'bk');
  await lab.json('stream', 'add', 'S', '--subjects', 's.>', '--replicas', '3');
  await lab.json('consumer', 'add', 'S', 'c');
  await asClient(async (app) => {
    for (let count = 0; count < MESSAGES; count += 1) await jetstream(app).publish('s.a', randomBytes(200_000));
  });
  await lab.json('stream', 'backup', 'S', '--to', backup);
});
afterAll(async () => {
  await lab[Symbol.asyncDispose]();
  rmSync(configHome, { recursive: true, force: true });
});

async function asClient<T>(run: (app: NatsConnection) => Promise<T>): Promise<T> {
  const app = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  try {
    return await run(app);
  } finally {
    await app.close();
  }
}

const streamNames = () => asClient(async (app) => (await jetstreamManager(app)).streams.names().next());

function hostPid(): number {
  const pid = readRunFile(workspaceFiles(lab.workspace).runFile)?.pid;
  if (pid === undefined) throw new Error('no host is running');
  return pid;
}

/** Waits until the streams and consumers have leaders. The lab reports that it is ready before these are elected. */
function untilLed(): Promise<void> {
  return asClient(async (app) => {
    const { streams, consumers } = await jetstreamManager(app, { timeout: 1_000, checkAPI: false });
    const areLed = async () => {
      const infos = await Promise.all((await streams.names().next()).map((name) => streams.info(name)));
      const ofS = infos.some(({ config }) => config.name === 'S') ? [await consumers.info('S', 'c')] : [];
      return [...infos, ...ofS].every(({ cluster }) => Boolean(cluster?.leader));
    };
    await until('a leader for each stream and consumer', () => areLed().catch(() => false), {
      withinMs: 40_000,
      everyMs: 200,
    });
  });
}

/** Starts the lab after its host was killed, and returns what the start prints. */
async function startAgain(pid: number): Promise<string> {
  await until('the end of the host', () => !isAlive(pid));
  const { code, out, err } = await lab.run('up', '--detach');
  expect({ code, err }).toMatchObject({ code: 0 });
  await untilLed();
  return out;
}

async function killHost(command: RunningCommand): Promise<{ answer: Answer; start: string }> {
  const pid = hostPid();
  process.kill(pid, 'SIGKILL');
  return { answer: await command.ended(), start: await startAgain(pid) };
}

async function lastEvent(kind: string): Promise<TimelineEvent | undefined> {
  const listing = lab.start('events', '--json', '--limit', '500');
  await listing.ended();
  return listing.items<TimelineEvent>().findLast((event) => event.kind === kind);
}

/**
 * Starts a command that restores a stream from `folder`, and resolves while that command is uploading the backup. To
 * keep the upload from ending, the backup's archive is replaced by a named pipe that gets only a part of the data.
 * Disposing of the result puts the archive back.
 */
async function halfRestored(folder: string, ...args: string[]) {
  const path = join(folder, 'stream.tar.s2');
  const data = readFileSync(path);
  rmSync(path);
  execFileSync('mkfifo', [path]);
  const pipe = await open(path, 'r+');
  const command = lab.start(...args);
  // Writes the first bytes two extra times, because Jetlab reads them twice from the pipe to check them before the
  // upload.
  const start = data.subarray(0, 10);
  await pipe.writeFile(Buffer.concat([start, start, data.subarray(0, data.length * 0.8)]));
  return {
    command,
    async [Symbol.asyncDispose]() {
      await pipe.close();
      rmSync(path);
      writeFileSync(path, data);
    },
  };
}

/** Runs a command, and kills the host as soon as it creates a file in the folder. */
async function killAtFirstFile(folder: string, ...args: string[]): Promise<string> {
  mkdirSync(folder);
  const pid = hostPid();
  const watcher = watch(folder, () => {
    watcher.close();
    process.kill(pid, 'SIGKILL');
  });
  await lab.run(...args);
  return startAgain(pid);
}

test('the next start deletes the stream of an interrupted restore, and says so', async () => {
  await using restore = await halfRestored(backup, 'stream', 'restore', backup, '--as', 'R2');

  const { answer, start } = await killHost(restore.command);

  expect(answer.err).toContain('jetlab up');
  expect(start).toContain('Jetlab stopped during the restore of R2. It has now deleted the incomplete stream.');
  expect(start).toContain(backup);
  expect(await streamNames()).toEqual(['S']);
  expect(await lastEvent('stream.restore')).toMatchObject({ title: 'Restore of R2', open: false, endedAt: null });
  expect(readdirSync(workspaceFiles(lab.workspace).journal)).toEqual([]);
});

test('the stream of an interrupted restore is kept if its backup is gone', async () => {
  await using restore = await halfRestored(backup, 'stream', 'restore', backup, '--as', 'R3');
  const description = readFileSync(join(backup, 'backup.json'));
  rmSync(join(backup, 'backup.json'));

  const { start } = await killHost(restore.command);

  writeFileSync(join(backup, 'backup.json'), description);
  expect(start).toContain('A stream R3 may be left that lacks messages');
  expect(await streamNames()).toContain('R3');
  await lab.json('stream', 'rm', 'R3', '--confirm', 'R3');
});

test('a stream that a client has written to or created since is kept', async () => {
  const [journal, aside] = [workspaceFiles(lab.workspace).journal, join(lab.workspace, 'aside')];
  await using restore = await halfRestored(backup, 'stream', 'restore', backup, '--as', 'R4');
  // Hide the restore's journal entry during one start, so that the client can act before Jetlab checks the stream.
  cpSync(journal, aside, { recursive: true });
  rmSync(journal, { recursive: true });
  await killHost(restore.command);
  const startWithEntry = async (): Promise<string> => {
    await lab.run('down');
    cpSync(aside, journal, { recursive: true });
    const { out } = await lab.run('up', '--detach');
    await untilLed();
    return out;
  };

  await lab.json('pub', 'R4', 'precious');
  expect(await startWithEntry()).toContain('Jetlab has not deleted it');

  await lab.json('stream', 'rm', 'R4', '--confirm', 'R4');
  await lab.json('stream', 'add', 'R4', '--subjects', 'mine');
  expect(await startWithEntry()).toContain('Jetlab has not deleted it');
  expect(await streamNames()).toContain('R4');
});

test('after a killed restore on a connection, the next command there names it and deletes nothing', async () => {
  const contexts = join(configHome, 'nats', 'context');
  mkdirSync(contexts, { recursive: true });
  writeFileSync(join(contexts, 'other.json'), JSON.stringify({ url: `nats://127.0.0.1:${lab.firstPort}` }));
  const on = ['--context', 'other'];
  await using restore = await halfRestored(backup, 'stream', 'restore', backup, '--as', 'R5', ...on);

  restore.command.child.kill('SIGKILL');
  await restore.command.ended();

  expect((await lab.run('streams', ...on)).err).toMatch(/A stream R5 may be left.*connection “other”/);
  expect((await lab.run('streams', ...on)).err).not.toContain('may be left');
});

test('after an interrupted undo, the command that the start names brings the stream back', async () => {
  const { snapshot } = await lab.json<{ snapshot: string }>('stream', 'purge', 'S', '--confirm', 'S', '--keep', '5');
  const folder = join(workspaceFiles(lab.workspace).snapshots, snapshot);
  let start: string;
  {
    await using undo = await halfRestored(folder, 'undo', snapshot, '--replace', '--confirm', 'S');
    ({ start } = await killHost(undo.command));
  }

  expect(start).toContain('has what S had before the undo');
  expect(await lab.shell(/jetlab undo .*/.exec(start)?.[0] ?? 'false')).toMatchObject({ code: 0 });
  const { state } = await asClient(async (app) => (await jetstreamManager(app)).streams.info('S'));
  expect(state.messages).toBe(MESSAGES);
});

test('an interrupted backup leaves a whole backup or nothing', async () => {
  const folder = join(lab.workspace, 'bk2');

  const start = await killAtFirstFile(folder, 'stream', 'backup', 'S', '--to', folder);

  if (!existsSync(join(folder, 'backup.json'))) {
    expect(readdirSync(folder)).toEqual([]);
    expect(start).toContain('Jetlab stopped during the backup of S');
    await lab.json('stream', 'backup', 'S', '--to', folder);
  }
  expect(readdirSync(folder).toSorted()).toEqual(['backup.json', 'stream.tar.s2']);
  expect(await lab.json('stream', 'restore', folder, '--as', 'WHOLE')).toMatchObject({ messages: MESSAGES });
});

test('an interrupted download leaves the whole file or nothing', async () => {
  const [source, folder] = [join(backup, 'stream.tar.s2'), join(lab.workspace, 'dl')];
  await lab.json('obj', 'add', 'o');
  await lab.json('obj', 'put', 'o', source, '--name', 'f');

  const start = await killAtFirstFile(folder, 'obj', 'get', 'o', 'f', '--out', join(folder, 'got'));

  const isWhole = existsSync(join(folder, 'got')) && readFileSync(join(folder, 'got')).equals(readFileSync(source));
  expect(readdirSync(folder)).toEqual(isWhole ? ['got'] : []);
  expect(isWhole || start.includes('Jetlab stopped while it saved the object f')).toBe(true);
});

test('the next start names an interrupted upload', async () => {
  const path = join(lab.workspace, 'upload.bin');
  execFileSync('mkfifo', [path]);
  const pipe = await open(path, 'r+');
  const put = lab.start('obj', 'put', 'o', path);
  // A pipe buffers less than 1 MB, so this write ends only after `obj put` has begun to read and upload the data.
  await pipe.writeFile(randomBytes(1_000_000));
  const pid = hostPid();
  process.kill(pid, 'SIGKILL');
  await pipe.close();
  await put.ended();

  expect(await startAgain(pid)).toContain('Jetlab stopped while it uploaded the object upload.bin to o');
});

test('the timeline says that a state was restored only if it was', async () => {
  await lab.json('state', 'save', 'one');
  await lab.json('stream', 'add', 'LATER', '--subjects', 'later');
  const app = await connect({ servers: `127.0.0.1:${lab.firstPort}`, reconnect: false });
  const restore = lab.start('state', 'restore', 'one');
  await app.closed();

  const { answer, start } = await killHost(restore);

  const isRestored = !(await streamNames()).includes('LATER');
  const event = await lastEvent('labState.restore');
  expect(event?.title).toBe(isRestored ? 'Lab restored' : 'Restore of the state “one”: interrupted');
  expect(event?.text.includes('was restored')).toBe(isRestored);
  expect(start.includes('The lab is as it was before.')).toBe(!isRestored);
  expect(answer.code === 0 && !isRestored).toBe(false);

  await lab.json('state', 'restore', 'one');
  expect((await lab.run('status')).out).not.toContain('as it was before');
});

test('a cut-off backup and a long configuration are named as that', async () => {
  const [folder, config] = [join(lab.workspace, 'cut'), join(lab.workspace, 'long.conf')];
  mkdirSync(folder);
  writeFileSync(join(folder, 'backup.json'), readFileSync(join(backup, 'backup.json')));
  writeFileSync(join(folder, 'stream.tar.s2'), readFileSync(join(backup, 'stream.tar.s2')).subarray(0, 3_000_000));
  writeFileSync(config, '# line\n'.repeat(20_000));

  expect((await lab.run('stream', 'restore', folder, '--as', 'CUT')).err).toContain(
    'stream.tar.s2 is cut off or damaged',
  );
  expect((await lab.run('config', config)).err).toMatch(/long\.conf.*140 kB.*100 kB/);
});
