import {
  useCallback,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
  type KeyboardEvent,
  type PointerEvent,
} from 'react';

/** How long the user must hold to confirm. Must equal the CSS variable `--t-hold`, which times the progress bar. */
export const HOLD_MS = 900;
const HINT_MS = 2_000;
const DONE_MS = 1_200;

export type HoldState = 'rest' | 'holding' | 'hint' | 'working' | 'done';

interface Hold {
  state: HoldState;
  /** Handlers for the element that is pressed. */
  handlers: {
    onPointerDown: (event: PointerEvent) => void;
    onPointerUp: (event: PointerEvent) => void;
    onPointerMove: (event: PointerEvent) => void;
    onPointerCancel: () => void;
    onKeyDown: (event: KeyboardEvent) => void;
    onKeyUp: (event: KeyboardEvent) => void;
    onBlur: () => void;
    onClick: () => void;
  };
}

/**
 * Implements hold-to-confirm: the user must hold one element down for 900 ms with the pointer, Space or Enter. Moving
 * off the element, releasing early or losing the focus cancels the hold, and moving back does not resume it. The
 * duration is measured between the press and release events. A long enough hold therefore counts even if the window is
 * so busy that the timer fires only after the release.
 * A press changes the state from `rest` to `holding`, and after 900 ms to `working`. When `onHeld` has finished, the
 * state is `done` for 1.2 s. After an early release, it is `hint` for 2 s. Both `done` and `hint` then return to
 * `rest`.
 */
export function useHold(onHeld: () => void | Promise<unknown>, isDisabled: boolean, showsDone = true): Hold {
  const [state, setState] = useState<HoldState>('rest');
  const now = useRef(state);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const pressedAt = useRef(0);
  const pressedIn = useRef<DOMRect>(null);
  const held = useRef(onHeld);
  const isShownDone = useRef(showsDone);
  useLayoutEffect(() => {
    held.current = onHeld;
    isShownDone.current = showsDone;
  });

  const go = useCallback((next: HoldState, afterMs?: number, then?: () => void) => {
    clearTimeout(timer.current);
    now.current = next;
    setState(next);
    if (afterMs !== undefined && then) timer.current = setTimeout(then, afterMs);
  }, []);
  useEffect(() => () => clearTimeout(timer.current), []);

  const finish = useCallback(async () => {
    go('working');
    try {
      await held.current();
      if (isShownDone.current) go('done', DONE_MS, () => go('rest'));
      else go('rest');
    } catch {
      go('rest');
    }
  }, [go]);

  const begin = (event: { timeStamp: number }) => {
    if (isDisabled || now.current === 'holding' || now.current === 'working' || now.current === 'done') return;
    pressedAt.current = event.timeStamp;
    go('holding', HOLD_MS, () => void finish());
  };
  const leave = () => {
    if (now.current === 'holding') go('hint', HINT_MS, () => go('rest'));
  };
  const release = (event: { timeStamp: number }) => {
    if (now.current === 'holding' && event.timeStamp - pressedAt.current >= HOLD_MS) void finish();
    else leave();
  };

  return {
    state,
    handlers: {
      onPointerDown: (event) => {
        if (event.button !== 0) return;
        // Capture the pointer, so that the hold continues if the layout shifts, for example when a note appears above
        // the element.
        event.currentTarget.setPointerCapture(event.pointerId);
        pressedIn.current = event.currentTarget.getBoundingClientRect();
        begin(event);
      },
      onPointerUp: release,
      onPointerMove: ({ currentTarget, pointerId, clientX: x, clientY: y }) => {
        if (!currentTarget.hasPointerCapture(pointerId)) return;
        const rects = [pressedIn.current, currentTarget.getBoundingClientRect()];
        if (!rects.some((box) => box && x >= box.left && x <= box.right && y >= box.top && y <= box.bottom)) leave();
      },
      onPointerCancel: leave,
      onKeyDown: (event) => {
        if (event.key !== 'Enter' && event.key !== ' ') return;
        event.preventDefault();
        if (!event.repeat) begin(event);
      },
      onKeyUp: (event) => {
        if (event.key === 'Enter' || event.key === ' ') release(event);
      },
      onBlur: leave,
      // Assistive technology sends a click without a pointer or key press. Such a click only shows the hint.
      onClick: () => {
        if (now.current === 'rest' && !isDisabled) go('hint', HINT_MS, () => go('rest'));
      },
    },
  };
}
