import { spawn } from 'node:child_process';
import { app } from 'electron';
import { ownAppImage } from '#platform/workspace/app-image.ts';

interface Life {
  readonly isEnding: boolean;
  /** Relaunches the app after it has exited, with these files and links. */
  startAgain(opened: readonly string[]): void;
}

/**
 * Makes the app close the lab before it exits.
 *
 * @param options.again the arguments for relaunching the app with the same options
 */
export function endCleanly(options: { again: readonly string[]; close: () => Promise<void> }): Life {
  let state: 'running' | 'closing' | 'closed' = 'running';
  let startsAgain = false;
  const close = async (): Promise<void> => {
    state = 'closing';
    await options.close().catch(() => undefined);
    state = 'closed';
  };
  app.on('will-quit', (event) => {
    if (state === 'closed') return;
    event.preventDefault();
    // Electron ignores a quit that comes before it has handled the refusal of this one.
    if (state === 'running') void close().then(() => setImmediate(() => app.quit()));
  });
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
