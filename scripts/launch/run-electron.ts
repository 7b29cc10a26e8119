import { spawn } from 'node:child_process';
import { dirname, join, win32 } from 'node:path';
import { WINDOW_LINES } from '#features/settings/contract/window-failure.ts';

/** Exit code of a Linux program whose shared libraries are missing. */
const CANNOT_LOAD = 127;
const KEPT_OUTPUT = 4_000;
/** The lowest exit status that means a crash on Windows, which has no signals. */
const WINDOWS_CRASH = 0x80_00_00_00;
/** STATUS_BREAKPOINT, with which Electron ends on Windows if its sandboxed processes may not read their program. */
const WINDOWS_SANDBOX_CRASH = 0x80_00_00_03;
/**
 * A crash within this time after the first page was shown still counts as a failed start. Chromium crashes that early
 * when it gives up on a graphics driver.
 */
const START_MS = 10_000;

/**
 * Runs Electron, and resolves with its exit code. If Electron does not start, resolves with the `reason` instead, so
 * that the caller can use the browser. A slow start is left to the app, which has the one timer for that.
 *
 * @param root the app's folder; null for a packaged app, which knows its own folder
 */
export function runElectron(
  program: string,
  root: string | null,
  workspace: string | null,
  { startMs = START_MS } = {},
): Promise<{ code: number } | { reason: string }> {
  const env = { ...process.env };
  // Editors that are Electron apps themselves set this variable. It would make Electron run as plain Node, without a
  // window.
  delete env['ELECTRON_RUN_AS_NODE'];
  const args = [...(root === null ? [] : [root]), ...(workspace === null ? [] : ['--workspace', workspace])];
  const child = spawn(program, args, { env, stdio: ['inherit', 'inherit', 'pipe'] });
  const { promise, resolve } = Promise.withResolvers<{ code: number } | { reason: string }>();
  let tail = '';
  let reportedAt: number | null = null;
  child.stderr.on('data', (part: Buffer) => {
    const output = tail + part.toString();
    tail = output.slice(-KEPT_OUTPUT);
    process.stderr.write(part);
    if (reportedAt !== null || !Object.values(WINDOW_LINES).some((line) => output.includes(line))) return;
    reportedAt = performance.now();
  });

  let isAsked = false;
  const ignoreInterrupt = (): void => void (isAsked = true);
  const forward = (signal: NodeJS.Signals): void => {
    ignoreInterrupt();
    child.kill(signal);
  };
  process.on('SIGINT', ignoreInterrupt);
  process.on('SIGTERM', forward);
  child.on('error', (error) => resolve({ reason: `Electron does not start: ${error.message}` }));
  child.on('close', (code, signal) => {
    process.off('SIGINT', ignoreInterrupt);
    process.off('SIGTERM', forward);
    const isEarly = !isAsked && (reportedAt === null || performance.now() - reportedAt < startMs);
    const crash = crashOf(code, signal);
    if (code === CANNOT_LOAD) resolve({ reason: `Electron does not start: ${tail.trim().split('\n').at(-1) ?? ''}` });
    else if (isEarly && code !== 0 && process.platform === 'linux' && /sandbox/i.test(tail))
      resolve({ reason: noSandbox(program) });
    else if (isEarly && crash !== null)
      resolve({ reason: `Electron ended with ${crash} right after its start${cureOf(code, program)}` });
    else resolve({ code: code ?? (signal === 'SIGINT' ? 130 : 143) });
  });
  return promise;
}

/** Returns the signal or Windows status code with which a process crashed; `null` if it exited normally. */
export function crashOf(code: number | null, signal: NodeJS.Signals | null): string | null {
  return signal ?? (code !== null && code >= WINDOWS_CRASH ? `status 0x${code.toString(16).toUpperCase()}` : null);
}

/** The end of a sentence that names the known cure for a crash (electron/electron#51761); empty if there is none. */
export function cureOf(code: number | null, program: string): string {
  if (code !== WINDOWS_SANDBOX_CRASH) return '';
  return `; its sandbox may lack access, which \`icacls "${win32.dirname(program)}" /grant "*S-1-15-2-2:(OI)(CI)(RX)"\` gives`;
}

/**
 * Explains how to make Electron's sandbox work. Ubuntu 24.04 and later allow a sandbox only if the program has an
 * AppArmor profile, or if its `chrome-sandbox` helper runs as root.
 */
function noSandbox(program: string): string {
  const helper = `"${join(dirname(program), 'chrome-sandbox')}"`;
  return (
    'this system does not let Electron make its sandbox; to allow it, run ' +
    `\`sudo chown root ${helper} && sudo chmod 4755 ${helper}\``
  );
}
