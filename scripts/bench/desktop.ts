import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { chromium } from '@playwright/test';
import { findTestBlock } from '#broker/testing/index.ts';
import { version } from '#core/version.ts';
import { WINDOW_LINES } from '#features/settings/contract/window-failure.ts';
import { connectControl } from '#platform/control/connect-control.ts';
import { whyNoDesktop } from '../desktop/can-run.ts';
import { ordinaryUser } from '../desktop/ordinary-user.ts';
import { Screen } from '../desktop/screen.ts';
import { findElectron } from '../launch/electron-program.ts';
import { publish, startTail, untilReceived } from './live-tail.ts';
import { familyOf } from './processes.ts';
import { median, spread } from './statistics.ts';

const root = join(import.meta.dirname, '../..');
const SETTLE_MS = 8_000;

/** An app with an empty window of Jetlab's size. Like Jetlab, it reports when its page has drawn a frame. */
const EMPTY_APP = `const { app, BrowserWindow } = require('electron');
app.whenReady().then(async () => {
  const window = new BrowserWindow({ width: 1440, height: 900 });
  await window.loadURL('data:text/html,empty');
  await window.webContents.executeJavaScript('new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))');
  console.error('${WINDOW_LINES.shown}');
});`;

/** Runs in the main process: the longest processor time and wall time between two ticks of a 1 ms timer, in ms. */
const WATCH_HOLDS = `{
  const now = () => { const { user, system } = process.threadCpuUsage(); return [(user + system) / 1000, performance.now()]; };
  let last = now();
  globalThis.holds = [0, 0];
  void setInterval(() => { const at = now(); holds = holds.map((most, i) => Math.max(most, at[i] - last[i])); last = at; }, 1);
}`;

type Start = (args: string[], env?: NodeJS.ProcessEnv) => Running;

interface Running extends AsyncDisposable {
  pid: number;
  /** Waits until the program prints this, and tells when. */
  says(text: string | RegExp): Promise<{ ms: number; found: string }>;
  sinceStart(): number;
}

/**
 * Compares the desktop app with an empty window of the same Electron, and its lab with one that has no window. All
 * start with a profile and a workspace that they have used before.
 */
export async function desktop({ rounds, seconds }: { rounds: number; seconds: number }): Promise<object> {
  const obstacle = process.platform === 'linux' ? whyNoDesktop(root) : 'it needs Linux';
  if (obstacle !== null) throw new Error(`The desktop app cannot be measured: ${obstacle}.`);
  await using screen = await Screen.open();
  const { base } = await findTestBlock(['n1', 'n2', 'n3']);
  const [empty, workspace] = [join(screen.folder, 'empty'), join(screen.folder, 'workspace')];
  mkdirSync(empty);
  writeFileSync(join(empty, 'index.js'), EMPTY_APP);
  using user = ordinaryUser({ ...process.env, ...screen.env, JETLAB_FIRST_PORT: String(base) }, [screen.folder]);
  const start: Start = (args, env) => run(args, { ...user.as, env: { ...user.as.env, ...env } });
  const app = [root, '--workspace', workspace];
  // An icon starts the app without a compile cache in its environment.
  const fromIcon = { NODE_COMPILE_CACHE: undefined };

  const measured = [];
  for (let round = 0; round <= rounds; round++) {
    const rest = round === rounds;
    measured.push({
      empty: await measure(start([join(empty, 'index.js'), `--user-data-dir=${empty}`]), { isWindow: true, rest }),
      noWindow: await measure(
        start([join(root, 'out/main/web.js'), ...app.slice(1), '--no-open'], { ELECTRON_RUN_AS_NODE: '1' }),
        { workspace },
      ),
      app: await measure(start(app, fromIcon), { isWindow: true, workspace, rest }),
    });
  }
  const warm = measured.slice(1);
  const compare = (figure: 'drawnMs' | 'readyMs', other: 'empty' | 'noWindow', wanted: string) => {
    const [ours, theirs] = [warm.map((one) => one.app[figure]), warm.map((one) => one[other][figure])];
    return { app: spread(ours, 0), [other]: spread(theirs, 0), ratio: ratio(median(ours), median(theirs)), wanted };
  };
  const [ours, theirs] = [warm.at(-1)?.app.memory, warm.at(-1)?.empty.memory];
  return {
    firstScreenMs: compare('drawnMs', 'empty', '≤ 1.5'),
    labReadyMs: compare('readyMs', 'noWindow', '≤ 1.15'),
    pssMB: { ...ours, empty: theirs?.electron, ratio: ratio(ours?.electron, theirs?.electron), wanted: '≤ 1.5' },
    tail: await measureTail(start([...app, '--inspect=0', '--remote-debugging-port=0']), workspace, base, seconds),
  };
}

async function measure(started: Running, { isWindow = false, workspace = '', rest = false }) {
  await using running = started;
  const [drawnMs, readyMs] = await Promise.all([
    isWindow ? running.says(WINDOW_LINES.shown).then(({ ms }) => ms) : 0,
    workspace === '' ? 0 : labReady(workspace).then(running.sinceStart),
  ]);
  // Also lets Chromium write its caches, as it does in any real use.
  if (isWindow) await delay(rest ? SETTLE_MS : SETTLE_MS / 4);
  return { drawnMs, readyMs, memory: memoryOf(running.pid) };
}

async function labReady(workspace: string): Promise<void> {
  const host = await connectControl(workspace, { as: 'cli', version, waitMs: 60_000 });
  await new Promise<void>((ready) => host.watch('lab.summary', null, ({ phase }) => phase === 'ready' && ready()));
  host.close();
}

/** The proportional memory of Electron's own processes, and that of the host, without the links and the servers. */
function memoryOf(pid: number): { electron: number; host: number } {
  const family = familyOf(pid);
  const host = family.find(({ command }) => command.includes('desktop-host.js'))?.pid;
  const lab = new Set(host === undefined ? [] : familyOf(host).map((one) => one.pid));
  const megabytes = (pids: number[]) =>
    Math.round(
      pids.reduce(
        (sum, one) => sum + Number(/^Pss:\s+(\d+)/m.exec(readFileSync(`/proc/${one}/smaps_rollup`, 'utf8'))?.[1] ?? 0),
        0,
      ) / 1_024,
    );
  return {
    electron: megabytes(family.map((one) => one.pid).filter((one) => !lab.has(one))),
    host: megabytes(host === undefined ? [] : [host]),
  };
}

async function measureTail(started: Running, workspace: string, port: number, seconds: number): Promise<object> {
  await using running = started;
  const main = new WebSocket((await running.says(/(?<=Debugger listening on )\S+/)).found);
  // Electron does not end while a debugger is connected.
  using _ = { [Symbol.dispose]: () => main.close() };
  const inMain = async (expression: string): Promise<unknown> => {
    main.send(JSON.stringify({ id: 1, method: 'Runtime.evaluate', params: { expression, returnByValue: true } }));
    const [{ data }] = (await once(main, 'message')) as [{ data: string }];
    return (JSON.parse(data) as { result: { result: { value: unknown } } }).result.result.value;
  };
  await Promise.all([once(main, 'open'), running.says(WINDOW_LINES.shown), labReady(workspace)]);
  const browser = await chromium.connectOverCDP((await running.says(/(?<=DevTools listening on )\S+/)).found);
  const [page] = browser.contexts()[0]?.pages() ?? [];
  if (page === undefined) throw new Error('The app has no page');
  await startTail(page);
  await inMain(WATCH_HOLDS);
  const sent = await publish([`127.0.0.1:${port}`], seconds);
  const { received } = await untilReceived(page, sent);
  const [cpu = 0, wall = 0] = (await inMain('holds')) as number[];
  return { sent, received, longestHoldMs: { cpu: Math.round(cpu), wall: Math.round(wall), wanted: '≤ 16' } };
}

function run(args: string[], options: object): Running {
  const startedAt = performance.now();
  const sinceStart = () => performance.now() - startedAt;
  const child = spawn(findElectron(root) ?? '', args, { ...options, stdio: ['ignore', 'ignore', 'pipe'] });
  const ended = once(child, 'exit');
  let output = '';
  child.stderr.on('data', (part: Buffer) => (output += part.toString()));
  return {
    pid: child.pid ?? 0,
    sinceStart,
    async says(text) {
      for (;;) {
        const found = output.match(text)?.[0];
        if (found !== undefined) return { ms: sinceStart(), found };
        await Promise.race([once(child.stderr, 'data'), ended.then(() => Promise.reject(new Error(output)))]);
      }
    },
    async [Symbol.asyncDispose]() {
      child.kill();
      await ended;
    },
  };
}

const ratio = (ours = Number.NaN, theirs = Number.NaN): number => Math.round((ours / theirs) * 100) / 100;
