import { useRef, useState, type KeyboardEvent, type PointerEvent } from 'react';
import type { Span } from '#features/history/model/stretches.ts';
import { timeAt } from '#renderer/features/timeline/index.ts';
import { between, useRange, zoomed } from './range.ts';

type OnMoment = (moment: number | null) => void;

/** The pointer movement in pixels above which a press counts as a drag. */
const SLOP = 4;

/**
 * Returns the pointer handlers for the charts. Hovering shows the values at the time under the pointer. Dragging
 * selects a time range; during the drag, `marked` holds the selection.
 */
export function useMomentPointer(span: Span, width: number, onMoment: OnMoment) {
  const choose = useRange((state) => state.choose);
  const begun = useRef<number | null>(null);
  const [marked, setMarked] = useState<{ left: number; width: number } | null>(null);
  const xOf = (event: PointerEvent): number => {
    const box = event.currentTarget.getBoundingClientRect();
    // Scale by the element's width on screen, because projector mode makes it larger than its width in CSS pixels.
    return Math.min(width, Math.max(0, ((event.clientX - box.left) / box.width) * width));
  };
  const stop = () => {
    begun.current = null;
    setMarked(null);
  };
  return {
    marked,
    onPointerDown(event: PointerEvent) {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      begun.current = xOf(event);
    },
    onPointerMove(event: PointerEvent) {
      const x = xOf(event);
      onMoment(Math.round(timeAt(span, x, width)));
      const from = begun.current;
      if (from !== null) setMarked({ left: Math.min(x, from), width: Math.abs(x - from) });
    },
    onPointerUp(event: PointerEvent) {
      const [from, to] = [begun.current, xOf(event)];
      stop();
      if (from === null || Math.abs(to - from) <= SLOP) return;
      choose(between(timeAt(span, from, width), timeAt(span, to, width)));
    },
    onPointerCancel: stop,
    onPointerLeave: () => onMoment(null),
  };
}

/**
 * Returns the key handler for the charts. The arrow keys move the selected time, and + and - zoom in and out around it.
 */
export function useMomentKeys(options: { span: Span; now: number; moment: number | null; onMoment: OnMoment }) {
  const choose = useRange((state) => state.choose);
  return (event: KeyboardEvent) => {
    const { span, now, onMoment } = options;
    const shown = options.moment ?? span.to;
    const step = ((span.to - span.from) / 100) * (event.shiftKey ? 10 : 1);
    const show = (time: number) => onMoment(Math.round(Math.min(span.to, Math.max(span.from, time))));
    const keys: Record<string, () => void> = {
      ArrowLeft: () => show(shown - step),
      ArrowRight: () => show(shown + step),
      Home: () => show(span.from),
      End: () => onMoment(null),
      '+': () => choose(zoomed(span, 0.5, shown, now)),
      '=': () => choose(zoomed(span, 0.5, shown, now)),
      '-': () => choose(zoomed(span, 2, shown, now)),
    };
    const handler = keys[event.key];
    if (!handler || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    handler();
  };
}
