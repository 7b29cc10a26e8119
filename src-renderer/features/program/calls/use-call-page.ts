import { useState } from 'react';
import type { CallFilter, CallPage } from '#broker/observe/call/model/call-log.ts';
import { useTopic } from '#renderer/host/index.ts';

/** Pages begin at multiples of this, so that a short scroll needs no new one. A page has three times as many rows. */
export const PAGE_STEP = 100;

/**
 * The calls around the first row in view, or the newest calls for `null`. The last page stays until the next one has
 * come, so that rows do not flicker while the user scrolls or types.
 */
export function useCallPage(filter: CallFilter, firstRow: number | null): CallPage | null {
  const place =
    firstRow === null
      ? { limit: PAGE_STEP }
      : { offset: Math.max(0, Math.floor(firstRow / PAGE_STEP) - 1) * PAGE_STEP, limit: 3 * PAGE_STEP };
  const page = useTopic('calls.page', { filter, ...place });
  const [last, setLast] = useState(page ?? null);
  if (page !== undefined && page !== last) setLast(page);
  return page === undefined ? last : page;
}
