import { create } from 'zustand';
import { useMoment } from '#renderer/state/moment.ts';
import { usePresent } from '#renderer/state/now.ts';
import { closeReplay, useReplay } from '#renderer/state/replay.ts';
import { clampSpan, DEFAULT_SPAN_MS, liveWindow, reveal, spanOf, zoom, type TimeWindow } from './time-window.ts';

/**
 * The time range that the plot shows. It follows the present until the user scrubs, pans or steps to an older event.
 */
interface TimeViewState {
  span: number;
  /** The fixed time window while the plot does not follow the present. */
  held: TimeWindow | null;
  zoomBy(factor: number, around: number): void;
  panBy(ms: number, now: number): void;
  /**
   * Shows a past moment on all screens. While a recording is open, `time` is clamped to the recording's range.
   * Otherwise, a `time` at or after `now` returns to the live view.
   */
  scrubTo(time: number, now: number): void;
  /** Scrolls the plot as little as needed to show a time. The screens stay live. */
  show(time: number, now: number): void;
  /** Fits a time range into the plot, with a small margin. */
  frame(from: number, to: number): void;
  follow(): void;
}

export const useTimeView = create<TimeViewState>()((set, get) => ({
  span: DEFAULT_SPAN_MS,
  held: null,
  zoomBy(factor, around) {
    const { held, span } = get();
    if (!held) return set({ span: clampSpan(span * factor) });
    const next = zoom(held, factor, around);
    set({ held: next, span: spanOf(next) });
  },
  panBy(ms, now) {
    const at = windowAt(get(), now);
    const next = { from: at.from + ms, to: at.to + ms };
    const live = liveWindow(now, get().span);
    set({ held: next.from >= live.from && useMoment.getState().moment.at === 'live' ? null : next });
  },
  scrubTo(wanted, now) {
    const { opened } = useReplay.getState();
    // Round, because recordings use whole milliseconds.
    const time = Math.round(opened ? Math.min(opened.to, Math.max(opened.from, wanted)) : wanted);
    if (!opened && time >= now) return get().follow();
    set({ held: reveal(windowAt(get(), now), time) });
    useMoment.getState().showPast(time);
  },
  show(time, now) {
    const at = windowAt(get(), now);
    if (time >= at.from && time <= at.to) return;
    set({ held: reveal(at, time) });
  },
  frame(from, to) {
    const span = clampSpan((to - from) * 1.1);
    const middle = (from + to) / 2;
    set({ held: { from: middle - span / 2, to: middle + span / 2 }, span });
  },
  follow() {
    set({ held: null });
    closeReplay();
  },
}));

/** The end of the time axis: now, or the end of an imported recording. */
export function useTimeEnd(everyMs: number): number {
  const present = usePresent(everyMs);
  const opened = useReplay((state) => state.opened);
  return opened?.to ?? present;
}

/** Like `useTimeEnd`, outside of React. */
export function timeEnd(): number {
  return useReplay.getState().opened?.to ?? Date.now();
}

/** Returns the visible time range at `now`: the fixed one if there is one, else the one that follows the present. */
export function windowAt(view: Pick<TimeViewState, 'held' | 'span'>, now: number): TimeWindow {
  return view.held ?? liveWindow(now, view.span);
}
