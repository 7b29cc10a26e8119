/**
 * A message from the app's main process to the test process. The test process owns the browser that shows the app's
 * windows.
 */
export type FromApp =
  | { t: 'load'; window: number; url: string; preload: string }
  | { t: 'deliver'; window: number; args: unknown[] }
  | { t: 'press'; window: number; keys: string }
  | { t: 'reload' | 'close'; window: number }
  | { t: 'page'; id: number; status: number; headers: Record<string, string>; body: Uint8Array }
  | { t: 'evaluated'; id: number; value: unknown }
  | { t: 'failed'; id: number; error: string };

export type ToApp =
  | { t: 'request'; id: number; window: number; url: string; isNavigation: boolean }
  | { t: 'navigated' | 'loaded' | 'load-failed' | 'crashed'; window: number }
  | { t: 'quit' }
  | { t: 'window-open'; window: number; url: string; frameName: string }
  | { t: 'ipc'; window: number; url: string; isMainFrame: boolean; channel: string; args: unknown[] }
  | { t: 'evaluate'; id: number; source: string; arg: unknown };
