/**
 * The facts about the machine that decide whether Jetlab opens in a window or in the browser. They are known before any
 * download.
 */
export interface Surroundings {
  platform: NodeJS.Platform;
  /** The user id; null on Windows, which has none. */
  uid: number | null;
  env: Record<string, string | undefined>;
}

/**
 * Returns why Electron cannot show a window on this machine, as a clause for use in a sentence; null if it is worth
 * trying.
 */
export function whyNoWindow({ platform, uid, env }: Surroundings): string | null {
  if (platform === 'linux' && !env['DISPLAY'] && !env['WAYLAND_DISPLAY']) {
    return 'this machine has no display (DISPLAY and WAYLAND_DISPLAY are not set)';
  }
  // Chromium refuses to start as root with its sandbox on, and Jetlab never turns the sandbox off on its own.
  if (platform === 'linux' && uid === 0) return 'Electron’s sandbox does not work for root';
  return null;
}
