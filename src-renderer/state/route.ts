import { useSyncExternalStore } from 'react';
import { Emitter } from '#basics/emitter.ts';
import { connectionId, connectionName } from '#basics/nats/connection-name.ts';
import type { ConnectionId } from '#basics/nats/connection.ts';
import { hrefOf, targetPath } from '#renderer/ui/target-path.ts';
import { commitTypedText } from '#renderer/ui/typed-text.ts';
import { leavePage } from './leave-page.ts';

const listeners = new Emitter();

/**
 * Returns the path of the current screen without the target prefix, such as `/streams/ORDERS`. It is read from the
 * window's URL, so that Back, Forward and links work.
 */
export function currentPath(): string {
  return location.pathname.slice(targetPath().length) || '/';
}

/** The connection that this window works on; `null` for the lab. */
export function currentTarget(): ConnectionId | null {
  const [kind, name = ''] = partsOf(targetPath());
  return kind === undefined ? null : connectionId(kind, name);
}

/**
 * Opens the lab (`null`) or other servers in this window. The page reloads, so no state of the previous target stays.
 */
export function openTarget(target: ConnectionId | null, path = target === null ? '/cluster' : '/streams'): void {
  const prefix = target === null ? '' : `/${target.split('/')[0]}/${encodeURIComponent(connectionName(target))}`;
  leavePage(() => location.assign(`${prefix}${path}`));
}

/** Navigates to a path, and adds an entry to the browser history. */
export function navigate(path: string): void {
  if (path === currentPath()) return;
  history.pushState(null, '', hrefOf(path));
  notify();
}

/**
 * Call this before slow work that ends on another screen. The returned function navigates, unless the user has gone
 * elsewhere in the meantime.
 */
export function navigateLater(go = navigate): (path: string) => void {
  // A redirect keeps the key of a history entry, and a step of the user changes it.
  const from = navigation.currentEntry?.key;
  return (path) => {
    if (navigation.currentEntry?.key === from) go(path);
  };
}

/** Goes to a path, and replaces the current entry of the history. */
export function redirect(path: string): void {
  if (path === currentPath()) return;
  history.replaceState(null, '', hrefOf(path));
  notify();
}

/** Splits a path into its decoded segments: `/streams/ORDERS` gives `['streams', 'ORDERS']`. */
export function partsOf(path: string): string[] {
  return path.split('/').filter(Boolean).map(decoded);
}

export function usePath(): string {
  return useSyncExternalStore(subscribe, currentPath);
}

function subscribe(listener: () => void): () => void {
  const off = listeners.on(listener);
  // On Back or Forward, commit the text being typed in a field before any listener sees the navigation.
  // `addEventListener` ignores duplicates, so `commitTypedText` is registered only once.
  addEventListener('popstate', commitTypedText);
  addEventListener('popstate', listener);
  return () => {
    off();
    removeEventListener('popstate', listener);
  };
}

function notify(): void {
  commitTypedText();
  listeners.emit();
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
