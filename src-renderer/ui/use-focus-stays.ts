import { useEffect, type RefObject } from 'react';
import { isInLayer, tabStopsOf } from './screen-focus.ts';

/**
 * Keeps the focus inside a form when the focused control disappears, such as a Remove button that deletes its own row.
 * The control's replacement gets the focus, or else the next control. Applies only to keyboard users.
 */
export function useFocusStays(form: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const { current } = form;
    if (current === null) return undefined;
    let stops: HTMLElement[] = [];
    let at = -1;
    const observer = new MutationObserver(() => {
      if (stops[at]?.isConnected !== false || document.activeElement !== document.body) return;
      successorOf(stops, at, tabStopsOf(current))?.focus();
    });
    // Track the focus on `focusout` as well as `focusin`. Leaving a field can rerender the form before the next control
    // has received the focus.
    const follow = ({ type, target, relatedTarget }: FocusEvent): void => {
      const next = type === 'focusin' ? target : relatedTarget;
      // If the focus moves into a dialog or menu, keep tracking the control that opened it. A choice made in the dialog
      // or menu can remove that control.
      if (!(next instanceof HTMLElement) || isInLayer(next)) return;
      const byKeys = target instanceof HTMLElement && (type === 'focusout' || target.matches(':focus-visible'));
      stops = byKeys && current.contains(next) ? tabStopsOf(current) : [];
      at = stops.indexOf(next);
      if (at < 0) observer.disconnect();
      else observer.observe(current, { childList: true, subtree: true });
    };
    const forget = (): void => observer.disconnect();
    current.addEventListener('focusin', follow);
    current.addEventListener('focusout', follow);
    addEventListener('pointerdown', forget);
    return () => {
      forget();
      current.removeEventListener('focusin', follow);
      current.removeEventListener('focusout', follow);
      removeEventListener('pointerdown', forget);
    };
  }, [form]);
}

function successorOf(before: readonly HTMLElement[], at: number, now: readonly HTMLElement[]): HTMLElement | undefined {
  const kept = before.slice(0, at).findLast((item) => now.includes(item));
  const [was, is] = kept === undefined ? [-1, -1] : [before.indexOf(kept), now.indexOf(kept)];
  const replacement = now[is + at - was];
  return replacement !== undefined && !before.includes(replacement) ? replacement : (now[is + 1] ?? kept);
}
