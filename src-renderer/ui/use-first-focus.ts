import { useEffect, type RefObject } from 'react';

/** The number of animation frames to wait for a closing dialog or menu to release the focus. */
const FRAMES = 30;

/**
 * Focuses the element in `ref`, or its first input if it is a form, when a screen opens. Does not take the focus from
 * another control in the screen, a dialog or a menu.
 */
export function useFirstFocus(ref: RefObject<HTMLElement | null>, isOn: boolean): void {
  useEffect(() => {
    if (!isOn) return undefined;
    let left = FRAMES;
    let frame = 0;
    const poll = () => {
      const active = document.activeElement;
      const { current } = ref;
      const first = current instanceof HTMLFormElement ? current.querySelector('input') : current;
      // Take the focus if it is outside the screen, for example still on the navigation link that led here.
      const isElsewhere = active?.closest('main, [role="dialog"], [role="menu"]') === null;
      if (isElsewhere || active?.tagName === 'H1') first?.focus();
      left -= 1;
      if (left > 0) frame = requestAnimationFrame(poll);
    };
    poll();
    return () => cancelAnimationFrame(frame);
  }, [ref, isOn]);
}
