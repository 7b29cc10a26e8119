import { useEffect, type RefObject } from 'react';

/**
 * The CSS selector for layers: dialogs, menus and the inspector. When a layer closes, the focus returns to the content
 * below it.
 */
const LAYERS = '[role="dialog"], [role="alertdialog"], [role="menu"], [data-region="inspector"]';

let last: HTMLElement | null = null;
/** The last focused element, including those in layers. It may no longer be in the page. */
let newest: HTMLElement | null = null;

/**
 * Tracks the last focused control outside dialogs, menus and the inspector, so that the focus can return to it when one
 * of those closes. The app shell calls this hook once.
 */
export function useScreenFocus(): void {
  useEffect(() => {
    const remember = ({ target }: FocusEvent): void => {
      if (!(target instanceof HTMLElement)) return;
      newest = target;
      if (!isInLayer(target)) last = target;
    };
    document.addEventListener('focusin', remember);
    return () => document.removeEventListener('focusin', remember);
  }, []);
}

/**
 * If the last focused element is in a layer (dialog, menu or inspector), returns the control that had the focus before
 * that layer. Otherwise returns `null`.
 */
export function openerOfLayer(): HTMLElement | null {
  return newest !== null && isInLayer(newest) ? (last ?? document.body) : null;
}

export function isInLayer(element: Element): boolean {
  return element.closest(LAYERS) !== null;
}

/**
 * If a panel closes while it has the focus, moves the focus back to the previously focused control. If that control is
 * gone, focuses the screen's title.
 */
export function useFocusBack(panel: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const { current } = panel;
    return () => {
      // Do nothing if the focus is on a control outside the panel. Focus on `body` counts as inside, because that is
      // where the focus goes when React removes the panel.
      if (document.activeElement !== document.body && current?.contains(document.activeElement) !== true) return;
      requestAnimationFrame(() => {
        if (document.activeElement !== document.body) return;
        last?.focus();
        // If the previous control is gone or disabled and so did not take the focus, focus the screen's title.
        if (document.activeElement === document.body) document.querySelector<HTMLElement>('main h1')?.focus();
      });
    };
  }, [panel]);
}

const TAB_STOPS = 'a[href], button, input, select, textarea, summary, [tabindex]';

/** Returns the controls inside `part` that the Tab key can reach, in document order. */
export function tabStopsOf(part: HTMLElement): HTMLElement[] {
  return [...part.querySelectorAll<HTMLElement>(TAB_STOPS)].filter(
    (item) => item.tabIndex >= 0 && !item.matches(':disabled') && item.checkVisibility(),
  );
}

const FIELDS = 'input:not([type="checkbox"], [type="search"], [hidden]), textarea';
/** The number of frames to wait for a menu to close and for a view or form to load. */
const FRAMES = 120;

/**
 * Focuses the first element that matches `selector`, at once or when it appears. Gives up if the user focuses another
 * control meanwhile, so as not to interrupt typing there.
 *
 * @public for optional features
 */
export function focusWhenShown(selector: string): void {
  const from = document.activeElement;
  let left = FRAMES;
  const poll = (): void => {
    const { activeElement: active } = document;
    if (active !== from && active !== document.body && active?.tagName !== 'H1') return;
    const element = document.querySelector<HTMLElement>(selector);
    element?.focus();
    left -= 1;
    if (element === null && left > 0) requestAnimationFrame(poll);
  };
  poll();
}

/**
 * Runs `add`, which adds a row or opens a form. Then focuses the first new field and selects its text, so that typing
 * replaces the suggested value.
 */
export function focusNewField(add: () => void): void {
  const fields = () => [...document.querySelectorAll<HTMLInputElement | HTMLTextAreaElement>(`main :is(${FIELDS})`)];
  const before = new Set(fields());
  const from = document.activeElement;
  add();
  let left = FRAMES;
  const poll = (): void => {
    const { activeElement: active } = document;
    // Stop if the user has already focused a field.
    if (active !== from && active?.closest(`${FIELDS}, [data-typing]`)) return;
    // Wait while a menu is open, because it would take the focus back.
    const field = document.querySelector('[role="menu"]') ? undefined : fields().find((item) => !before.has(item));
    field?.focus();
    field?.select();
    left -= 1;
    if (field === undefined && left > 0) requestAnimationFrame(poll);
  };
  requestAnimationFrame(poll);
}
