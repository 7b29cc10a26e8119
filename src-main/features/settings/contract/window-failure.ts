/**
 * The reasons why the desktop app can fail to show its window and offers the browser instead. The terminal, the log
 * and the page in the browser all use these texts.
 */
export const WINDOW_FAILURES = {
  'not-ready': 'Electron did not finish its start',
  blank: 'the window did not draw its page in time',
  'load-failed': 'the page of the window failed to load',
  crashed: 'the page of the window crashes again and again',
  unresponsive: 'the page of the window stopped responding',
} as const;
export type WindowFailure = keyof typeof WINDOW_FAILURES;

/** The name of the parameter in the URL fragment that tells the page in the browser why the window failed. */
export const FAILURE_PARAMETER = 'window';

/**
 * The prefixes of the lines in which the desktop app reports on its window. The launcher and the smoke test of a
 * release read them.
 */
export const WINDOW_LINES = {
  shown: 'Jetlab shows its page in the window',
  covered: 'The window of Jetlab is minimized or behind others',
  gaveUp: 'The window of Jetlab has no page',
  inBrowser: 'Opening Jetlab in the browser instead of a window',
} as const;
