import { useEffect } from 'react';
import { isAudience } from '#renderer/state/presenter.ts';
import { currentPath, currentTarget } from '#renderer/state/route.ts';

/** Each workspace has its own storage in the page: a folder of its own in the app, a port of its own in a browser. */
const KEY = 'jetlab.last-screen';

/** Opens the screen that was shown last, unless the address names one. Call it before the first render. */
export function returnToLastScreen(): void {
  const path = location.pathname === '/' ? localStorage.getItem(KEY) : null;
  if (path !== null) history.replaceState(null, '', `${path}${location.search}${location.hash}`);
}

/** Remembers the screens of the lab. A start does not connect to other servers by itself. */
export function useLastScreen(path: string): void {
  useEffect(() => {
    if (currentTarget() === null && !isAudience) localStorage.setItem(KEY, currentPath());
  }, [path]);
}
