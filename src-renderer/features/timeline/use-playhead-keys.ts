import type { KeyboardEvent } from 'react';
import { useMoment } from '#renderer/state/moment.ts';
import { useTimeView } from './time-view.ts';
import { spanOf, type TimeWindow } from './time-window.ts';

/**
 * Returns the key handler for the playhead. Arrows move it by one step; Page Up, Page Down and Shift+arrow move it by
 * ten. Home goes to the left edge, End returns to live, and + and - zoom.
 */
export function usePlayheadKeys({ window, now }: { window: TimeWindow; now: number }) {
  return (event: KeyboardEvent) => {
    const { moment } = useMoment.getState();
    const shown = moment.at === 'past' ? moment.time : now;
    const step = spanOf(window) / 100;
    const view = useTimeView.getState();
    const by = (ms: number) => view.scrubTo(shown + ms, now);
    const keys: Record<string, () => void> = {
      ArrowLeft: () => by(-step * (event.shiftKey ? 10 : 1)),
      ArrowRight: () => by(step * (event.shiftKey ? 10 : 1)),
      PageUp: () => by(-step * 10),
      PageDown: () => by(step * 10),
      Home: () => view.scrubTo(window.from, now),
      End: () => view.follow(),
      '+': () => view.zoomBy(0.5, shown),
      '=': () => view.zoomBy(0.5, shown),
      '-': () => view.zoomBy(2, shown),
    };
    const handler = keys[event.key];
    if (!handler || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    handler();
  };
}
