import { spawn, type ChildProcess } from 'node:child_process';
import { watch } from 'node:fs';
import { createServer as createTcpServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import react from '@vitejs/plugin-react';
import { createServer, type ViteDevServer } from 'vite';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { readRunFile, SOCKET_PATH } from '#platform/workspace/run-file.ts';
import { readWebOptions } from '../src-main/web/web-options.ts';
import { devPage } from './dev-page.ts';

/*
 * The development server. Vite runs in this process, serves src-renderer/ to the browser with hot reload, and proxies
 * /socket to the web host. The web host runs from its sources, and restarts when broker/ or src-main/ changes.
 *
 * `npm run dev -- --workspace DIR` gives the development lab a workspace of its own.
 */

const root = join(import.meta.dirname, '..');
const options = readWebOptions(process.argv.slice(2), process.env);
const runFile = workspaceFiles(options.workspaceDir).runFile;

/** The web host must use the same port after every restart, because Vite's proxy is configured only once. */
const hostPort = options.port === 0 ? await freePort() : options.port;

let vite: ViteDevServer | null = null;
let host = await startHost();
if (host === null) process.exit(1);
vite = await createServer({
  configFile: false,
  root: join(root, 'src-renderer'),
  plugins: [react(), devPage()],
  server: {
    host: '127.0.0.1',
    proxy: {
      [SOCKET_PATH]: {
        // The host accepts only its own address in the Host and Origin headers, so the proxy rewrites both.
        target: `http://127.0.0.1:${hostPort}`,
        ws: true,
        changeOrigin: true,
        rewriteWsOrigin: true,
      },
    },
  },
});
await vite.listen();
printAddress();

for (const folder of ['broker', 'src-main']) {
  watch(join(root, folder), { recursive: true }, (_, file) => {
    if (file?.endsWith('.ts') && !file.endsWith('.test.ts')) restartSoon();
  });
}
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => void end());

let pending: NodeJS.Timeout | undefined;
let isRestarting = false;

function restartSoon(): void {
  clearTimeout(pending);
  pending = setTimeout(() => void restart(), 200);
}

async function restart(): Promise<void> {
  if (isRestarting) return restartSoon();
  isRestarting = true;
  console.log('The sources of the host changed. Restarting the host.');
  if (host !== null) await stop(host.child);
  host = await startHost();
  isRestarting = false;
  if (host === null) return;
  printAddress();
  vite?.ws.send('jetlab:host', { token: host.token });
}

/**
 * Starts the web host from its sources. Returns null if the host exited before it served anything, for example after a
 * syntax error. The next change to a source file starts it again.
 */
async function startHost(): Promise<{ child: ChildProcess; token: string } | null> {
  const entry = join(root, 'src-main', 'web', 'main.ts');
  const args = ['--workspace', options.workspaceDir, '--port', String(hostPort), '--no-open'];
  const child = spawn(process.execPath, [entry, ...args], { stdio: 'inherit' });
  while (child.exitCode === null && child.signalCode === null) {
    const run = readRunFile(runFile);
    if (run !== null && run.pid === child.pid) return { child, token: run.token };
    await delay(50);
  }
  console.error('The host ended before it was ready.');
  return null;
}

function printAddress(): void {
  const address = vite?.resolvedUrls?.local[0] ?? '';
  console.log(`Open ${address}#token=${host?.token ?? ''}`);
}

async function stop(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const ended = new Promise((resolve) => child.once('exit', resolve));
  child.kill('SIGTERM');
  await ended;
}

async function freePort(): Promise<number> {
  const probe = createTcpServer();
  await new Promise<void>((resolve) => probe.listen(0, '127.0.0.1', resolve));
  const { port } = probe.address() as AddressInfo;
  await new Promise((resolve) => probe.close(resolve));
  return port;
}

async function end(): Promise<void> {
  clearTimeout(pending);
  await Promise.all([vite?.close(), host && stop(host.child)]);
  process.exit(0);
}
