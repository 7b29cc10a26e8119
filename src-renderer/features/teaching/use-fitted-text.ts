import { useLayoutEffect, useRef, type RefObject } from 'react';

const STEP = 0.05;
const MIN_SCALE = 0.4;

/**
 * Shrinks the text of a box until it fits, because an audience cannot scroll. It sets the CSS variable `--fit` to a
 * factor of at most 1, so the box's font size must be computed from that variable.
 */
export function useFittedText<T extends HTMLElement>(): RefObject<T | null> {
  const ref = useRef<T>(null);
  useLayoutEffect(() => {
    const box = ref.current;
    if (!box) return undefined;
    const fit = () => {
      for (let size = 1; size >= MIN_SCALE; size -= STEP) {
        box.style.setProperty('--fit', size.toFixed(2));
        if (box.scrollHeight <= box.clientHeight + 1 && box.scrollWidth <= box.clientWidth + 1) return;
      }
    };
    const [sizes, changes] = [new ResizeObserver(fit), new MutationObserver(fit)];
    sizes.observe(box);
    changes.observe(box, { childList: true, characterData: true, subtree: true });
    document.fonts.addEventListener('loadingdone', fit);
    return () => {
      document.fonts.removeEventListener('loadingdone', fit);
      sizes.disconnect();
      changes.disconnect();
    };
  }, []);
  return ref;
}
