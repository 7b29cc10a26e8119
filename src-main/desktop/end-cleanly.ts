import { spawn } from 'node:child_process';
import { app, dialog } from 'electron';
import { outliveErrors } from '#basics/node/process/index.ts';
import { ownAppImage } from '#platform/workspace/app-image.ts';

/** How long to wait for the lab to close. Then the app exits anyway, and the broker host stops the servers. */
const QUIT_TIMEOUT_MS = 15_000;

interface Life {
  readonly isEnding: boolean;
  /** Relaunches the app after it has exited, with these files and links. */
  startAgain(opened: readonly string[]): void;
}

/**
 * Makes the app close the lab before it exits, waiting at most 15 s. An app that has no host of its own exits after
 * an unexpected error, which ends no lab. A host outlives such errors.
 *
 * @param options.again the arguments for relaunching the app with the same options
 */
export function endCleanly(options: { hasHost: boolean; again: readonly string[]; close: () => Promise<void> }): Life {
  let state: 'running' | 'closing' | 'closed' = 'running';
  let isBroken = false;
  let startsAgain = false;
  const close = async (): Promise<void> => {
    state = 'closing';
    const timeout = new Promise<void>((resolve) => setTimeout(resolve, QUIT_TIMEOUT_MS).unref());
    await Promise.race([options.close(), timeout]).catch(() => undefined);
    state = 'closed';
  };
  app.on('will-quit', (event) => {
    if (state === 'closed') return;
    event.preventDefault();
    if (state === 'running') void close().then(() => app.quit());
  });
  const giveUp = (error: Error): void => {
    if (isBroken) return;
    isBroken = true;
    dialog.showErrorBox('Jetlab stops because of an error', error.stack ?? error.message);
    void close().then(() => app.exit(1));
  };
  if (!options.hasHost) outliveErrors(giveUp);
  return {
    get isEnding() {
      return state !== 'running';
    },
    startAgain(opened) {
      if (startsAgain) return;
      startsAgain = true;
      const args = [...options.again, ...opened];
      const image = ownAppImage();
      if (image === null) return app.relaunch({ args });
      // An AppImage is restarted directly. Electron's relaunch helper would run from the AppImage, which is unmounted
      // when the app exits.
      app.once('quit', () => spawn(image, args, { detached: true, stdio: 'ignore' }).unref());
    },
  };
}
