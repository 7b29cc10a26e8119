import { useEffect, useRef, useState } from 'react';
import { isJetlabError } from '#basics/errors/errors.ts';
import type { LiveRow, LiveStatus } from '#features/message/model/live.ts';
import { useHost } from '#renderer/host/index.ts';
import { useLive } from './live-store.ts';

/** The rows of the tail that this window has loaded. */
export interface LiveWindow {
  /** The range of row indexes that the host had at the time of the request. */
  first: number;
  end: number;
  rows: ReadonlyMap<number, LiveRow>;
}

const EMPTY: LiveWindow = { first: 0, end: 0, rows: new Map() };
/** Number of rows per request: one screen and some rows around it. */
const PAGE = 120;
const MAX_HELD = 1_200;

/**
 * Returns the visible rows of the tail. While the list follows new messages, these are the newest rows, updated with
 * each status. Otherwise rows are requested as the user scrolls to them. Rows that the host no longer keeps are
 * missing.
 *
 * @param range the visible indexes, used while the list does not follow
 */
export function useLiveRows(
  status: LiveStatus | undefined,
  isFollowing: boolean,
  range: { from: number; to: number } | null,
): LiveWindow {
  const host = useHost();
  const [held, setHeld] = useState<{ key: string; window: LiveWindow }>({ key: '', window: EMPTY });
  const isAsking = useRef(false);
  const id = status?.id ?? null;
  const key = status === undefined ? '' : `${status.id} ${JSON.stringify(status.filter)} ${status.skipped.cleared}`;
  const window = held.key === key ? held.window : EMPTY;
  const missing =
    isFollowing || range === null
      ? null
      : firstMissing(window, { ...range, from: Math.max(range.from, status?.view.first ?? 0) });

  useEffect(() => {
    if (id === null || isAsking.current || (!isFollowing && missing === null)) return;
    isAsking.current = true;
    const from = isFollowing ? 'end' : Math.max(0, (missing ?? 0) - PAGE / 4);
    host
      .call('live.rows', { id, from, count: PAGE })
      .then(({ first, end, rows }) => {
        setHeld((before) => {
          const old = before.key === key ? before.window : EMPTY;
          const all = isFollowing || old.rows.size > MAX_HELD ? new Map<number, LiveRow>() : new Map(old.rows);
          for (const row of rows) all.set(row.index, row);
          const frame = isFollowing || old.end === 0 ? { first, end } : { first: old.first, end: old.end };
          return { key, window: { ...frame, rows: all } };
        });
      })
      .catch((error: unknown) => {
        if (isJetlabError(error, 'live-session-unknown')) useLive.getState().end(error.message);
      })
      .finally(() => {
        isAsking.current = false;
      });
  }, [host, id, key, isFollowing, missing, status]);
  return window;
}

/**
 * Returns the first row index in the range that this window has not loaded yet; `null` if there is none. Skips rows
 * that the host no longer keeps.
 */
function firstMissing(window: LiveWindow, { from, to }: { from: number; to: number }): number | null {
  if (window.end === 0) return from;
  for (let index = Math.max(from, window.first); index < Math.min(to, window.end); index++) {
    if (!window.rows.has(index)) return index;
  }
  return null;
}
