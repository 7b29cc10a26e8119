import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import Database from 'better-sqlite3';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { findTestBlock, until } from '#broker/testing/index.ts';
import { testWorkspace } from '#core/testing/test-core.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { connectControl, type ControlClient } from '#platform/control/connect-control.ts';
import { dial } from '#platform/control/testing/test-control.ts';
import { readRunFile } from '#platform/workspace/run-file.ts';
import { catchBrowser } from './testing/catch-browser.ts';

/** The tests run the built web host, because it starts three times as fast as the TypeScript source. */
const MAIN = fileURLToPath(new URL('../../out/main/web.js', import.meta.url));

/** Runs the web host in a separate process, as a user would. Tests read its output and connect to its socket. */
class WebHost {
  readonly process: ChildProcess;
  output = '';

  constructor(workspace: string, firstPort: number, args: string[], desktop?: object) {
    this.process = spawn(
      process.execPath,
      [MAIN, '--workspace', workspace, ...(desktop ? [] : ['--no-open']), ...args],
      {
        env: { ...process.env, ...desktop, JETLAB_FIRST_PORT: String(firstPort) },
        stdio: ['ignore', 'pipe', 'pipe'],
      },
    );
    this.process.stdout?.on('data', (text) => (this.output += String(text)));
    this.process.stderr?.on('data', (text) => (this.output += String(text)));
  }

  async url(): Promise<string> {
    return until('the address', () => /http:\/\/127\.0\.0\.1:\d+\/#token=\S+/.exec(this.output)?.[0], {
      lastSeen: () => this.output,
    });
  }

  async exit(): Promise<number | null> {
    if (this.process.exitCode === null && this.process.signalCode === null) await once(this.process, 'exit');
    return this.process.exitCode;
  }
}

let place: ReturnType<typeof testWorkspace>;
let firstPort: number;
let hosts: WebHost[];
let clients: ControlClient[];

const start = (args: string[] = [], desktop?: object): WebHost => {
  const host = new WebHost(place.path, firstPort, args, desktop);
  hosts.push(host);
  return host;
};

const attach = async (): Promise<ControlClient> => {
  const client = await connectControl(place.path, { as: 'cli', waitMs: 60_000 });
  clients.push(client);
  return client;
};

const labWhen = async (
  client: ControlClient,
  what: string,
  is: (lab: LabSnapshot) => boolean,
): Promise<LabSnapshot> => {
  let seen: LabSnapshot | null = null;
  const stop = client.watch('lab.snapshot', null, (lab) => (seen = lab));
  return until(what, () => (seen !== null && is(seen) ? seen : null), { lastSeen: () => seen }).finally(stop);
};

const serverPids = (lab: LabSnapshot): number[] =>
  lab.nodes.flatMap(({ state }) => ('pid' in state ? [state.pid] : []));

beforeEach(async () => {
  place = testWorkspace();
  hosts = [];
  clients = [];
  firstPort = (await findTestBlock(['n1', 'n2', 'n3'])).base;
});

afterEach(async () => {
  for (const client of clients) client.close();
  for (const host of hosts) {
    host.process.kill('SIGKILL');
    await host.exit();
  }
  const { brokerHost } = brokerHostFile();
  await until('the broker host has ended', () => brokerHost === null || !isAlive(brokerHost.pid));
  place.remove();
});

test('serves the app after its terminal was closed, and ends all servers on SIGTERM', async () => {
  const host = start();
  const url = new URL(await host.url());
  host.process.stdout?.destroy();
  host.process.stderr?.destroy();
  const client = await attach();
  const lab = await labWhen(client, 'ready', ({ phase }) => phase === 'ready');

  expect(url.hash).toBe(`#token=${readRunFile(join(place.path, 'run.json'))?.token}`);
  expect(await client.call('app.info', null)).toMatchObject({
    host: 'web',
    project: null,
    pid: host.process.pid,
    workspace: place.path,
  });
  host.process.kill('SIGTERM');

  expect(await host.exit()).toBe(0);
  expect(serverPids(lab).some(isAlive)).toBe(false);
  expect(readRunFile(join(place.path, 'run.json'))).toBeNull();
});

test('killed with SIGKILL it leaves no server behind, and the next start shows the old timeline', async () => {
  const first = start();
  await first.url();
  const client = await attach();
  const lab = await labWhen(client, 'ready', ({ phase }) => phase === 'ready');
  await client.call('node.pause', { node: 'n2' });
  const pids = serverPids(lab);
  expect(pids).toHaveLength(3);

  first.process.kill('SIGKILL');
  await first.exit();

  await until('no server is left', () => !pids.some(isAlive), { lastSeen: () => pids.filter(isAlive) });
  start();
  const next = await attach();
  const events: TimelineEvent[] = [];
  next.follow('timeline.live', null, (batch) => events.push(...batch.items));
  const pause = await until('the pause on the timeline', () => events.find((event) => event.kind === 'node.pause'));
  // The previous host died during the pause. So the pause's end time is the last time that host was known to be
  // running.
  expect(pause).toMatchObject({ open: false, actor: 'cli', node: 'n2' });
  expect(pause.endedAt).toBeGreaterThanOrEqual(pause.at);
  await until('the new start on it', () => events.filter((event) => event.kind === 'lab.start').length === 2);
  await labWhen(next, 'ready again', ({ phase }) => phase === 'ready');
});

test('a second start on a workspace prints the address or the process of the first', async () => {
  const first = start();
  const url = await first.url();
  await attach();

  const second = start();

  const code = await second.exit();
  expect(readRunFile(join(place.path, 'run.json'))?.pid).toBe(first.process.pid);
  if (readRunFile(join(place.path, 'run.json'))?.servesPages) {
    expect(code).toBe(0);
    expect(second.output).toContain(url);
  } else {
    expect(code).toBe(1);
    expect(second.output).toContain(`pid ${first.process.pid}`);
  }
});

test.runIf(process.platform === 'linux')('every start opens one page, and its address lets the page in', async () => {
  const opened: URL[] = [];
  using browser = catchBrowser((url) => opened.push(new URL(url)));

  // Three starts: the first one, a second one while the first host runs, and one after that host has stopped. The last
  // one opens the page before it loads the core.
  for (const [before, step] of ['first', 'beside', 'again'].entries()) {
    if (step === 'again') {
      hosts[0]?.process.kill('SIGTERM');
      await hosts[0]?.exit();
    }
    const host = start([], browser.env);
    const { port, hash } = await until(`the page of the start ${step}`, () => opened[before]);
    const page = dial({ port: Number(port), token: hash.replace('#pass=', '') }, {}, '/control');
    await once(page.socket, 'open');
    page.say({ t: 'hello', token: hash.replace('#pass=', '') });

    const welcome = await until('the welcome', () => page.frames[0]);
    expect(await host.url()).toBe(`http://127.0.0.1:${port}/#token=${String(welcome['token'])}`);
    page.socket.close();
  }
  await attach();
  expect(opened).toHaveLength(3);
});

test.runIf(process.platform === 'linux')(
  'a start that fails after it has opened the page ends and says why',
  async () => {
    using browser = catchBrowser(() => undefined);
    mkdirSync(place.path, { recursive: true });
    writeFileSync(join(place.path, 'last-address.json'), '{}');
    const newer = new Database(join(place.path, 'jetlab.db'));
    newer.pragma('user_version = 9999');
    newer.close();

    const host = start([], browser.env);

    expect(await host.exit()).toBe(1);
    expect(host.output).toContain('newer');
  },
);

test('a port that is taken is refused with the name of the program that holds it', async () => {
  const holder = createServer().listen(0, '127.0.0.1');
  await once(holder, 'listening');
  const { port } = holder.address() as { port: number };

  const host = start(['--port', String(port)]);

  expect(await host.exit()).toBe(1);
  expect(host.output).toContain(`Port ${port} is in use`);
  if (process.platform === 'linux') expect(host.output).toContain(`pid ${process.pid}`);
  expect(holder.listening).toBe(true);
  holder.close();
});

test('`lab.shutdown` is answered and ends the host', async () => {
  const host = start();
  await host.url();
  const client = await attach();

  await client.call('lab.shutdown', null);

  expect(await host.exit()).toBe(0);
});

test('prints its usage and exits with 2 if it gets an unknown option', async () => {
  const host = start(['--prot', '1']);

  expect(await host.exit()).toBe(2);
  expect(host.output).toContain('Usage: web');
});

function brokerHostFile(): { brokerHost: { pid: number } | null } {
  try {
    return JSON.parse(readFileSync(join(place.path, 'lab', 'broker-host.json'), 'utf8')) as {
      brokerHost: { pid: number };
    };
  } catch {
    return { brokerHost: null };
  }
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
