import { spawn } from 'node:child_process';
import { ownAppImage } from '#platform/workspace/app-image.ts';

/**
 * Starts another instance of this desktop app for another workspace. If an instance already runs for that workspace,
 * its window comes to the front instead.
 */
export function startDesktopApp(workspace: string, path: string): void {
  const { ELECTRON_RUN_AS_NODE: _, ...env } = process.env;
  const link = path === '/' ? [] : [`jetlab://open${path}`];
  // When Jetlab runs from a source checkout, the executable is plain Electron, which needs the app's folder as an
  // argument.
  const app =
    'defaultApp' in process && process.defaultApp
      ? process.argv
          .slice(1)
          .filter((arg) => !arg.startsWith('-'))
          .slice(0, 1)
      : [];
  spawn(ownAppImage() ?? process.execPath, [...app, '--workspace', workspace, ...link], {
    detached: true,
    stdio: 'ignore',
    env,
  })
    .on('error', () => undefined)
    .unref();
}
