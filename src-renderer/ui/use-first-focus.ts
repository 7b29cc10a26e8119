import { useEffect, type RefObject } from 'react';

/** The number of frames to wait for the last dialog or menu to close and give back the focus. */
const FRAMES = 30;

/** Focuses the first control of a page, or the first field of a form, unless the user has already focused another. */
export function useFirstFocus(ref: RefObject<HTMLElement | null>, isOn: boolean): void {
  useEffect(() => {
    if (!isOn) return undefined;
    let left = FRAMES;
    let frame = 0;
    const poll = () => {
      const active = document.activeElement;
      const { current } = ref;
      const first = current instanceof HTMLFormElement ? current.querySelector('input') : current;
      // Also take the focus if it is still on the control that navigated here: in the rail, or above the screen.
      const isElsewhere = active?.closest('main, [role="dialog"], [role="menu"]') === null;
      if (isElsewhere || active?.tagName === 'H1') first?.focus();
      left -= 1;
      if (left > 0) frame = requestAnimationFrame(poll);
    };
    poll();
    return () => cancelAnimationFrame(frame);
  }, [ref, isOn]);
}
