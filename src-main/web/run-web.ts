import { existsSync } from 'node:fs';
import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import { pollUntil } from '#basics/node/wait/index.ts';
import { cacheDir } from '#broker/cluster/provision/cache-dir.ts';
import { loadCore } from '#core/load-core.ts';
import type { RunningHost } from '#core/start-host.ts';
import { version } from '#core/version.ts';
import { openPageServer, type PageServer } from '#platform/control/page-server.ts';
import { passUrl } from '#platform/control/pass.ts';
import { openBrowser } from '#platform/pages/open-browser.ts';
import { hostEntries } from '#platform/workspace/entries.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { prepareProcess } from '#platform/workspace/prepare-process.ts';
import { pageUrl, readRunFile, type RunFile } from '#platform/workspace/run-file.ts';
import { printBoot } from './print-boot.ts';
import { readWebOptions, WEB_USAGE, type WebOptions } from './web-options.ts';

const ATTACH_TIMEOUT_MS = 5_000;

/**
 * Runs the web host until it is stopped. Returns the exit code.
 *
 * @param entryUrl `import.meta.url` of the entry file, from which the paths of Jetlab's other entry files are derived
 */
export async function runWeb(args: string[], entryUrl: string): Promise<number> {
  // Ignores write errors: the reader of the output may exit first, as in `npm start | head`, and the pages must still
  // be served.
  for (const output of [process.stdout, process.stderr]) output.on('error', () => undefined);
  prepareProcess();
  let options: WebOptions;
  try {
    options = readWebOptions(args, process.env);
  } catch (error) {
    console.error(error instanceof Error ? error.message : String(error));
    console.error(error instanceof JetlabError ? error.help : WEB_USAGE);
    return error instanceof JetlabError ? 1 : 2;
  }
  try {
    return await host(options, entryUrl);
  } catch (error) {
    if (isJetlabError(error, 'lab-already-running')) return attach(options, error);
    if (!(error instanceof JetlabError)) throw error;
    console.error(`${error.message}\n${error.help}`);
    return 1;
  }
}

async function host(options: WebOptions, entryUrl: string): Promise<number> {
  const { entries, rendererDir, bundledDir } = hostEntries(entryUrl);
  const firstPort = Number(process.env['JETLAB_FIRST_PORT']);
  const pages = await openPageEarly(options, rendererDir);
  await using ends = new AsyncDisposableStack();
  ends.defer(() => pages?.close());
  // Load the core only now. That takes half a second, and the browser can load the page in the meantime.
  if (pages !== null) await loadCore();
  const { startHost } = await import('#core/start-host.ts');
  const running = await startHost({
    workspaceDir: options.workspaceDir,
    project: options.project,
    cacheDir: cacheDir(process.env),
    entries,
    bundledDir,
    hostKind: 'web',
    version,
    ...(firstPort > 0 ? { firstPort } : {}),
    rendererDir,
    port: options.port,
    pages,
  });
  console.log(`Jetlab is running at ${running.control.url}`);
  if (rendererDir === null)
    console.log('The pages are missing. Run `npm run build`, or use `npm run dev` for development.');
  else if (options.opensBrowser && pages === null) openBrowser(passUrl(running.control));
  const stopPrinting = printBoot(running.core.host, (line) => console.log(line));
  const why = await endAsked(running);
  stopPrinting();
  console.log(`${why} Stopping the cluster.`);
  await running.close();
  return 0;
}

/**
 * Opens the browser before the host's services are loaded, to save time. Does so only if the start is unlikely to fail:
 * the workspace has served a page before, and no other host uses it.
 */
async function openPageEarly(options: WebOptions, rendererDir: string | null): Promise<PageServer | null> {
  const { runFile, lastAddress } = workspaceFiles(options.workspaceDir);
  if (!options.opensBrowser || rendererDir === null || !existsSync(lastAddress) || runningHost(runFile)) return null;
  const pages = await openPageServer({ rendererDir, port: options.port, lastAddress });
  openBrowser(passUrl(pages));
  return pages;
}

/**
 * Resolves when this process is asked to stop, by a signal or by the command `lab.shutdown`. A second signal makes the
 * process exit at once, and the broker host then stops the servers.
 */
function endAsked(running: RunningHost): Promise<string> {
  return new Promise((resolve) => {
    let isAsked = false;
    const onSignal = (signal: NodeJS.Signals): void => {
      if (isAsked) process.exit(130);
      isAsked = true;
      resolve(`Got the signal ${signal}.`);
    };
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, onSignal);
    void running.core.shutdownAsked.then((by) => {
      isAsked = true;
      resolve(`The ${by === 'cli' ? 'command line' : 'window'} asked Jetlab to stop.`);
    });
  });
}

/** Handles a workspace that another host already uses, by opening that host's page. Returns the exit code. */
async function attach(options: WebOptions, refusal: JetlabError): Promise<number> {
  const run = await waitForRunFile(workspaceFiles(options.workspaceDir).runFile);
  if (run === null || !run.servesPages) {
    console.error(`${refusal.message}\n${refusal.help}`);
    return 1;
  }
  console.log(`Jetlab is running at ${pageUrl(run)}`);
  console.log(`It was already running for this workspace (pid ${run.pid}).`);
  if (options.opensBrowser) openBrowser(passUrl(run));
  return 0;
}

/** Polls for the run file, because a host that has just started writes it a moment later. */
async function waitForRunFile(path: string): Promise<RunFile | null> {
  return pollUntil(
    () => runningHost(path),
    (run) => run !== null,
    { timeoutMs: ATTACH_TIMEOUT_MS, everyMs: 50 },
  );
}

/** Reads the run file; `null` if there is none, or if the host that wrote it has exited. */
function runningHost(path: string): RunFile | null {
  const run = readRunFile(path);
  try {
    return run !== null && process.kill(run.pid, 0) ? run : null;
  } catch {
    return null;
  }
}
