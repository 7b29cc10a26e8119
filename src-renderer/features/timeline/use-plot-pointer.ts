import { useEffect, useEffectEvent, useRef, type PointerEvent, type RefObject } from 'react';
import { useTimeline } from '#renderer/state/timeline.ts';
import { hitAt, LANES, type Hit } from './plot-hits.ts';
import { useTimeView } from './time-view.ts';
import { spanOf, timeAt, type TimeWindow } from './time-window.ts';

interface PlotPointer {
  ref: RefObject<HTMLDivElement | null>;
  window: TimeWindow;
  width: number;
  now: number;
  hits: readonly Hit[];
  onHover: (id: number | null) => void;
}

/** The pointer movement in pixels above which a press counts as a drag. */
const SLOP = 4;

interface Press {
  x: number;
  dragging: boolean;
}

/**
 * Pointer handling for the plot. A click on an event selects it, and a drag or a click on the axis moves the playhead.
 * The wheel pans, or with Ctrl zooms around the pointer.
 */
export function usePlotPointer({ ref, window, width, now, hits, onHover }: PlotPointer) {
  const press = useRef<Press | null>(null);
  useWheel(ref, window, width, now);
  const pointOf = (event: PointerEvent) => {
    const box = event.currentTarget.getBoundingClientRect();
    // Undo the scaling of projector mode, in which the box is larger than its CSS pixels.
    const scale = box.width / (event.currentTarget.clientWidth || 1);
    return { x: (event.clientX - box.left) / scale, y: (event.clientY - box.top) / scale };
  };
  const scrub = (x: number) => {
    const inside = Math.min(width, Math.max(0, x));
    useTimeView.getState().scrubTo(timeAt(window, inside, width), now);
  };
  return {
    onPointerDown(event: PointerEvent) {
      if (event.button !== 0) return;
      const { x, y } = pointOf(event);
      event.currentTarget.setPointerCapture(event.pointerId);
      press.current = { x, dragging: y < LANES.actions.top };
      if (press.current.dragging) scrub(x);
    },
    onPointerMove(event: PointerEvent) {
      const { x, y } = pointOf(event);
      if (!press.current) return onHover(hitAt(hits, x, y));
      if (Math.abs(x - press.current.x) > SLOP) press.current.dragging = true;
      if (press.current.dragging) scrub(x);
      return undefined;
    },
    onPointerUp(event: PointerEvent) {
      const { x, y } = pointOf(event);
      const wasPress = press.current && !press.current.dragging;
      press.current = null;
      if (wasPress) useTimeline.getState().select(hitAt(hits, x, y));
    },
    onPointerCancel() {
      press.current = null;
    },
    onPointerLeave() {
      onHover(null);
    },
  };
}

/**
 * Handles the wheel with a native listener, because React's wheel listeners are passive and could not keep the page
 * from zooming.
 */
function useWheel(ref: RefObject<HTMLDivElement | null>, window: TimeWindow, width: number, now: number): void {
  const onWheel = useEffectEvent((event: WheelEvent, element: HTMLElement) => {
    event.preventDefault();
    if (event.ctrlKey || event.metaKey) {
      const box = element.getBoundingClientRect();
      const x = ((event.clientX - box.left) / box.width) * width;
      useTimeView.getState().zoomBy(event.deltaY > 0 ? 1.25 : 0.8, timeAt(window, x, width));
      return;
    }
    const delta = Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : event.deltaY;
    useTimeView.getState().panBy((delta / width) * spanOf(window), now);
  });
  useEffect(() => {
    const element = ref.current;
    if (!element) return undefined;
    const listener = (event: WheelEvent) => onWheel(event, element);
    element.addEventListener('wheel', listener, { passive: false });
    return () => element.removeEventListener('wheel', listener);
  }, [ref]);
}
