import { useEffect, useRef } from 'react';
import { useFeed, useHost } from '#renderer/host/index.ts';
import { useTimeline } from '#renderer/state/timeline.ts';
import { loadRange } from './load-range.ts';

/** Keeps the window's timeline events up to date. It runs in `TimelineDock`, which is always mounted. */
export function useTimelineFeed(): void {
  const receive = useTimeline((state) => state.receive);
  useFeed('timeline.live', null, (batch, restarted) => receive(batch.items, restarted));
}

/** A debounce delay: how long the visible time range must stay the same before its events are requested. */
const REST_MS = 150;

/** Loads the events from the time `from` onwards, unless this window already has them. */
export function useHistory(from: number): void {
  const host = useHost();
  const completeFrom = useTimeline((state) => state.log.completeFrom);
  const receiveRange = useTimeline((state) => state.receiveRange);
  const busy = useRef(false);
  // Round to half a minute, so that a time range that follows the present does not cause four requests a second.
  const wanted = Math.floor(from / 30_000) * 30_000;
  useEffect(() => {
    if (completeFrom === null || wanted >= completeFrom) return undefined;
    const timer = setTimeout(() => {
      if (busy.current) return;
      busy.current = true;
      loadRange((input) => host.call('timeline.range', input), wanted, completeFrom)
        .then((events) => receiveRange(wanted, events))
        // A failure is ignored: the next change of the time range retries. Until then the plot shows the loaded events.
        .catch(() => {})
        .finally(() => {
          busy.current = false;
        });
    }, REST_MS);
    return () => clearTimeout(timer);
  }, [host, wanted, completeFrom, receiveRange]);
}
