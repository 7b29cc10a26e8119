import { useEffect, useLayoutEffect, useRef, useState, type KeyboardEvent, type PointerEvent } from 'react';
import type { SliderScale } from './slider-scale.ts';

/** How long the slider must rest before it reports its value. This is longer than a double-click takes. */
const SETTLE_MS = 350;
/** How far the pointer must move, in px, before a press on the thumb starts to drag the thumb. */
const SLACK = 2;

interface SliderInput {
  value: number;
  scale: SliderScale;
  isDisabled: boolean;
  /** Resolves when the host has accepted or refused the value. Until then, the slider shows the chosen value. */
  onCommit: (value: number) => Promise<unknown>;
}

interface SliderState {
  /** The value to show: the user's choice until `onCommit` settles, then the `value` prop. */
  shown: number;
  choose: (value: number, when: 'now' | 'soon') => void;
  trackHandlers: {
    onPointerDown: (event: PointerEvent<HTMLDivElement>) => void;
    onPointerMove: (event: PointerEvent<HTMLDivElement>) => void;
    onPointerUp: () => void;
    onPointerCancel: () => void;
    onDoubleClick: () => void;
  };
  thumbHandlers: { onKeyDown: (event: KeyboardEvent) => void; onBlur: () => void };
}

/**
 * Handles the input of a slider. Dragging or clicking on the track moves it. An arrow key moves it by one step, or by
 * ten with Shift. Home and End go to the ends. Backspace and a double-click return to the neutral value. `onCommit` is
 * called once the slider stops moving.
 * React Aria's Slider does not fit, for two reasons. Its steps are all the same size, whereas a `SliderScale` steps to
 * round values. It also commits after every key press, and here each commit injects a fault.
 */
export function useSlider({ value, scale, isDisabled, onCommit }: SliderInput): SliderState {
  const [draft, setDraft] = useState<number | null>(null);
  const drag = useRef<{ startX: number; moved: boolean; onThumb: boolean } | null>(null);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const waiting = useRef<number | null>(null);
  const shown = draft ?? value;

  const latestProps = useRef({ value, onCommit });
  useLayoutEffect(() => {
    latestProps.current = { value, onCommit };
  });
  useEffect(() => () => clearTimeout(timer.current), []);

  const commit = async () => {
    const chosen = waiting.current;
    waiting.current = null;
    if (chosen === null) return;
    // Ignore a rejection of `onCommit`, because the caller shows the error. Clearing the draft then returns the slider
    // to `value`.
    if (chosen !== latestProps.current.value) await latestProps.current.onCommit(chosen).catch(() => {});
    if (waiting.current === null) setDraft(null);
  };
  const draw = (next: number) => {
    waiting.current = next;
    setDraft(next);
  };

  const choose = (next: number, when: 'now' | 'soon') => {
    if (isDisabled) return;
    draw(next);
    clearTimeout(timer.current);
    timer.current = setTimeout(() => void commit(), when === 'now' ? 0 : SETTLE_MS);
  };
  const flush = () => {
    if (waiting.current !== null) choose(waiting.current, 'now');
  };
  const valueAt = (event: PointerEvent<HTMLDivElement>) => {
    const { left, width } = event.currentTarget.getBoundingClientRect();
    return scale.fromShare(Math.min(1, Math.max(0, (event.clientX - left) / Math.max(1, width))));
  };

  return {
    shown,
    choose,
    trackHandlers: {
      onPointerDown(event) {
        if (event.button !== 0 || isDisabled) return;
        clearTimeout(timer.current);
        event.currentTarget.setPointerCapture(event.pointerId);
        const onThumb = (event.target as Element).closest('[role="slider"]') !== null;
        drag.current = { startX: event.clientX, moved: false, onThumb };
        if (!onThumb) draw(valueAt(event));
      },
      onPointerMove(event) {
        const held = drag.current;
        if (!held) return;
        held.moved ||= Math.abs(event.clientX - held.startX) > SLACK;
        if (held.moved) draw(valueAt(event));
      },
      onPointerUp() {
        const held = drag.current;
        drag.current = null;
        if (waiting.current !== null) choose(waiting.current, held?.moved ? 'now' : 'soon');
      },
      onPointerCancel() {
        drag.current = null;
        waiting.current = null;
        setDraft(null);
      },
      onDoubleClick: () => choose(scale.neutral, 'now'),
    },
    thumbHandlers: {
      onKeyDown(event) {
        const next = keyedValue(event, shown, scale);
        if (next === null || isDisabled) return;
        event.preventDefault();
        choose(next, event.key === 'Backspace' || event.key === 'Delete' ? 'now' : 'soon');
      },
      onBlur: flush,
    },
  };
}

/** The new value after a key press; `null` for keys that do not move the slider. */
export function keyedValue(
  event: Pick<KeyboardEvent, 'key' | 'shiftKey'>,
  value: number,
  scale: SliderScale,
): number | null {
  const steps = event.shiftKey ? 10 : 1;
  switch (event.key) {
    case 'ArrowRight':
    case 'ArrowUp':
      return scale.step(value, steps);
    case 'ArrowLeft':
    case 'ArrowDown':
      return scale.step(value, -steps);
    case 'PageUp':
      return scale.step(value, 10);
    case 'PageDown':
      return scale.step(value, -10);
    case 'Home':
      return scale.fromShare(0);
    case 'End':
      return scale.fromShare(1);
    case 'Backspace':
    case 'Delete':
      return scale.neutral;
    default:
      return null;
  }
}
