import { useEffect, useEffectEvent } from 'react';
import { boundActions, matches, runAction, useToolsNow } from '#renderer/actions/index.ts';
import { commitTypedText } from '#renderer/ui/typed-text.ts';

/** The regions of the window in the order in which F6 goes through them. */
const order = ['rail', 'top', 'lesson', 'screen', 'inspector', 'timeline'];

const FOCUSABLE =
  'a[href], button:not([disabled]), input:not([disabled]), select:not([disabled]), textarea:not([disabled]), [tabindex]:not([tabindex="-1"])';

/**
 * Moves the focus to the next or previous region of the window. Within that region it focuses the link to the current
 * page if there is one, or else the first focusable element.
 */
function focusNextRegion(step: 1 | -1): void {
  const regions = order
    .flatMap((name) => [...document.querySelectorAll<HTMLElement>(`[data-region="${name}"]`)])
    .filter((region) => !region.closest('[inert]') && firstFocusable(region));
  if (regions.length === 0) return;
  // Use the innermost region that has the focus, because the inspector's region is nested in the screen's.
  const here = document.activeElement?.closest<HTMLElement>('[data-region]');
  const index = here ? regions.indexOf(here) : -1;
  const next = regions.at((index + step + regions.length) % regions.length);
  if (next) firstFocusable(next)?.focus();
}

function firstFocusable(region: HTMLElement): HTMLElement | undefined {
  const current = region.querySelector<HTMLElement>('[aria-current="page"]');
  if (current) return current;
  return [...region.querySelectorAll<HTMLElement>(FOCUSABLE)].find(
    (element) =>
      element.closest('[data-region]') === region && element.checkVisibility() && !element.closest('[inert]'),
  );
}

/** Listens for the shortcuts of actions, and for F6, which cycles the focus through the regions of the window. */
export function useGlobalKeys(): void {
  const tools = useToolsNow();
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    if (event.defaultPrevented || event.repeat) return;
    if (event.key === 'F6') {
      event.preventDefault();
      focusNextRegion(event.shiftKey ? -1 : 1);
      return;
    }
    if (matches(event, 'Mod+A') && !isTyping(event.composedPath()[0] ?? null)) return selectAll(event);
    const action = boundActions().find((action) => action.keys && matches(event, action.keys));
    if (!action || (isPlainKey(event) && isTyping(event.composedPath()[0] ?? null))) return;
    event.preventDefault();
    // Global shortcuts are off while a modal dialog is open.
    if (document.querySelector('[data-modal]')) return;
    commitTypedText();
    // Ignore the rejection: `runAction` has already shown the refusal.
    runAction(action, null, tools()).catch(() => {});
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent) => onKey(event);
    addEventListener('keydown', listener);
    return () => removeEventListener('keydown', listener);
  }, []);
}

/** Outside a field, "all" is the block of code that has the focus, and never the whole window. */
function selectAll(event: KeyboardEvent): void {
  event.preventDefault();
  if (event.target instanceof HTMLPreElement) getSelection()?.selectAllChildren(event.target);
}

function isPlainKey(event: KeyboardEvent): boolean {
  return !event.ctrlKey && !event.metaKey && !event.altKey;
}

/**
 * Whether a key event's target is a form field or an editor. Pass the innermost target (`composedPath()[0]`): for an
 * editor in a shadow root, `event.target` is only the shadow host.
 */
function isTyping(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement && (target.isContentEditable || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName))
  );
}
