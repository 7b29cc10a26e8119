/**
 * The events and responses that the stand-in for Electron can suppress, to simulate how Electron fails on some systems.
 *
 * - `ready`: `app.whenReady()` does not resolve.
 * - `ready-to-show`: never comes for a hidden window on Wayland, or on Windows with a title bar overlay.
 * - `did-finish-load`, `did-navigate`, `did-fail-load`, `render-process-gone`: the other events of a page.
 * - `show`: the window stays invisible after `show()`.
 * - `frames`: the page loads and runs, but `requestAnimationFrame` never calls back.
 * - `answer`: the request for the page waits.
 * - `page`: the request for the page fails.
 * - `scripts`: the requests for its scripts fail, so the page loads and stays empty.
 */
export type Withheld =
  | 'ready'
  | 'ready-to-show'
  | 'did-finish-load'
  | 'did-navigate'
  | 'did-fail-load'
  | 'render-process-gone'
  | 'show'
  | 'frames'
  | 'answer'
  | 'page'
  | 'scripts';

/** Returns the environment variables that make the stand-in for Electron suppress these events and responses. */
export function withholding(...what: Withheld[]): Record<string, string> {
  return { STAND_IN_WITHHOLDS: what.join(',') };
}

/** Reads from the environment variables which events and responses the stand-in for Electron must suppress. */
export function withheldIn(env: Record<string, string | undefined>): ReadonlySet<Withheld> {
  return new Set(env['STAND_IN_WITHHOLDS']?.split(',') as Withheld[] | undefined);
}
