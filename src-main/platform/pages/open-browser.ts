import { spawn } from 'node:child_process';

/** Returns the system command that opens a URL in the browser; `null` if the machine has no graphical desktop. */
export function browserOpener(
  platform: NodeJS.Platform,
  env: Record<string, string | undefined>,
): { command: string; args: string[] } | null {
  switch (platform) {
    case 'darwin':
      return { command: 'open', args: [] };
    case 'win32':
      // Uses rundll32 and not `start`, which belongs to the shell and would split the address at some characters.
      return { command: 'rundll32', args: ['url.dll,FileProtocolHandler'] };
    default:
      return env['DISPLAY'] || env['WAYLAND_DISPLAY'] ? { command: 'xdg-open', args: [] } : null;
  }
}

/**
 * Opens the URL in a browser if there is a desktop. Other users of the machine can read the URL in the process list.
 * Ignores errors, because the URL is also printed.
 */
export function openBrowser(url: string): void {
  const opener = browserOpener(process.platform, process.env);
  if (opener === null) return;
  // Drops `ELECTRON_RUN_AS_NODE`. A browser would pass it on to apps that it starts, and Electron apps would then run
  // as Node.
  const { ELECTRON_RUN_AS_NODE: _, ...env } = process.env;
  spawn(opener.command, [...opener.args, url], { stdio: 'ignore', detached: true, env })
    .on('error', () => {})
    .unref();
}
