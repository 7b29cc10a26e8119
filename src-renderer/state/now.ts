import { useEffect, useState } from 'react';
import { useHost } from '#renderer/host/index.ts';
import { useMoment } from './moment.ts';

/**
 * How long the clocks on screen keep running after the last message from the host. The host normally sends its time
 * each second.
 */
export const QUIET_MS = 2_000;

/** The current time, read again every `everyMs`. */
export function useNow(everyMs = 1_000): number {
  const [now, setNow] = useState(() => Date.now());
  useEffect(() => onTick(everyMs, setNow), [everyMs]);
  return now;
}

const clocks = new Map<number, Set<(now: number) => void>>();

/**
 * Calls `notify` every `everyMs`, and returns a function that unsubscribes. Listeners with the same interval share one
 * timer, so that a tick causes a single render.
 */
function onTick(everyMs: number, notify: (now: number) => void): () => void {
  const isRunning = clocks.has(everyMs);
  const listeners = clocks.get(everyMs) ?? new Set();
  clocks.set(everyMs, listeners.add(notify));
  const wait = (): void => void setTimeout(tick, everyMs - (Date.now() % everyMs));
  const tick = (): void => {
    if (listeners.size === 0) return void clocks.delete(everyMs);
    const now = Date.now();
    for (const listener of listeners) listener(now);
    wait();
  };
  if (!isRunning) wait();
  return () => listeners.delete(notify);
}

/**
 * Returns the current time, but stops advancing shortly after the host stops sending updates. Otherwise a duration on
 * screen, such as that of a fault, would keep growing although the fault may have ended.
 */
export function usePresent(everyMs = 1_000): number {
  const now = useNow(everyMs);
  const newsAt = useHost().newsAt();
  return newsAt === null ? now : Math.min(now, newsAt + QUIET_MS);
}

/**
 * Returns the time of the host's last update if that update is too old to show the state as live. Otherwise returns
 * `null`.
 */
export function useQuietSince(): number | null {
  const now = useNow();
  const newsAt = useHost().newsAt();
  return newsAt === null || now - newsAt < 2 * QUIET_MS ? null : newsAt;
}

/** Returns the time that the screens show: the present, or the past moment selected on the timeline. */
export function useShownMoment(everyMs = 1_000): number {
  const present = usePresent(everyMs);
  const moment = useMoment((state) => state.moment);
  return moment.at === 'past' ? moment.time : present;
}
