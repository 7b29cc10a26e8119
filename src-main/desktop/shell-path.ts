import { delimiter } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

/** A login shell that asks a question never ends. */
const TIMEOUT_MS = 10_000;

/**
 * Gives this process the `PATH` of the user's login shell, unless a terminal has started it. An app that is started
 * from its icon lacks what tools such as nvm and Homebrew add. Never rejects.
 */
export async function takeShellPath(env: NodeJS.ProcessEnv): Promise<void> {
  const isFromTerminal = ![undefined, 'dumb', 'linux'].includes(env['TERM']);
  if (isFromTerminal || process.platform === 'win32') return;
  const reading = import('shell-path').then(({ shellPath }) => shellPath()).catch(() => '');
  const path = await Promise.race([reading, delay(TIMEOUT_MS, '', { ref: false })]);
  const folders = [path, env['PATH']].flatMap((list) => list?.split(delimiter) ?? []).filter(Boolean);
  env['PATH'] = [...new Set(folders)].join(delimiter);
}
