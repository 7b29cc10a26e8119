import { useEffect } from 'react';
import { matches } from '#renderer/actions/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { focusWhenShown } from '#renderer/ui/screen-focus.ts';
import { pathOfDesign, type View } from '../designer-path.ts';
import { useDesign } from '../document/design-state.ts';
import { addStream } from '../document/plan-edits.ts';
import { useLintView } from '../lint/lint-view.ts';
import { addBelowChosen } from './add-below-chosen.ts';

const VIEW_KEYS: readonly [keys: string, view: View][] = [
  ['Alt+1', 'map'],
  ['Alt+2', 'table'],
  ['Alt+3', 'text'],
  ['Alt+4', 'system'],
  ['Alt+5', 'compare'],
];

/** For each view, the CSS selector of the element to focus when a shortcut opens that view. */
const TAB_STOPS: Partial<Record<View, string>> = {
  map: '[role="treegrid"] [role="row"][tabindex="0"]',
  table: '[data-grid="subjects"] [role="gridcell"][tabindex="0"]',
  system: '[aria-label="System map"]',
};

/**
 * Handles the shortcuts that work in every view of a design. While a text field has the focus, undo applies to the
 * field and not to the design.
 */
export function useDesignerKeys(id: string): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.defaultPrevented || document.querySelector('[data-modal]')) return;
      const run = commandOf(event, id);
      if (!run) return;
      event.preventDefault();
      run();
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [id]);
}

function commandOf(event: KeyboardEvent, id: string): (() => void) | null {
  if (matches(event, 'Mod+Enter')) return addBelowChosen;
  if (matches(event, 'Alt+S')) return addStream;
  if (matches(event, 'F8')) return focusViolations;
  const view = VIEW_KEYS.find(([keys]) => matches(event, keys))?.[1];
  if (view) {
    return () => {
      navigate(pathOfDesign(id, view));
      const tabStop = TAB_STOPS[view];
      if (tabStop) focusWhenShown(tabStop);
    };
  }
  if (isTyping(event.composedPath()[0] ?? null)) return null;
  if (matches(event, 'Mod+Z')) return useDesign.getState().undo;
  if (matches(event, 'Mod+Shift+Z') || matches(event, 'Mod+Y')) return useDesign.getState().redo;
  return null;
}

/** Opens the lint panel and focuses its selected violation. There the Space key applies the violation's first fix. */
function focusViolations(): void {
  useLintView.getState().setOpen(true);
  const wanted = '[data-grid="violations"] [role="row"][tabindex="0"], [data-lint] button';
  requestAnimationFrame(() => document.querySelector<HTMLElement>(wanted)?.focus());
}

/** Whether the user is typing in a field. The focused element may be inside a shadow root, as in the code editor. */
function isTyping(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement && (target.isContentEditable || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName))
  );
}
