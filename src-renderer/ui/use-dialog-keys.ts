import { useEffect, useLayoutEffect, type KeyboardEvent, type RefObject } from 'react';

/** The number of frames to wait for the code of an editor to load, even on a busy machine. */
const FRAMES = 600;
const CHOSEN = '[role="radio"][aria-checked="true"]';
const FIELDS = [
  'input:not([type="hidden"], [type="file"], [type="checkbox"], [readonly], :disabled)',
  'textarea:not([readonly], :disabled)',
  CHOSEN,
  '[aria-haspopup="listbox"]:not(:disabled)',
  // Matches a code editor.
  '[data-typing]',
].join();
const LAST = 'footer button:last-of-type:not(:disabled, [aria-disabled="true"])';
const ANY = 'button:not(:disabled)';
const MAIN = `${LAST}:not([data-leave])`;
/**
 * Matches a footer button for a preliminary step, such as a dry run. Enter presses it while the last button is
 * disabled.
 */
const STEP = 'footer button[data-step]';

/**
 * Gives a dialog its keyboard behaviour. The first field gets the focus, or the last button if there is no field. Enter
 * in a field or on the chosen option presses the last button, unless that button only closes the dialog. Mod+Enter
 * presses it from anywhere. The surrounding overlay handles Esc and restores the focus.
 *
 * @param submits `false` for destructive dialogs. Then Enter does nothing, and no button gets the focus
 */
export function useDialogKeys(dialog: RefObject<HTMLElement | null>, submits: boolean) {
  // Select the field's initial text in the frame in which the dialog appears. If this ran later, a letter that the user
  // had already typed would be selected too, and overwritten.
  useLayoutEffect(() => {
    if (dialog.current?.contains(document.activeElement)) selectProposal(document.activeElement);
  }, [dialog]);
  useEffect(() => {
    let left = FRAMES;
    let frame = 0;
    const poll = (): void => {
      const { current } = dialog;
      // Stop if a child or the user has already placed the focus.
      if (current === null || (document.activeElement !== current && document.activeElement !== document.body)) return;
      const field = current.querySelector<HTMLElement>(FIELDS);
      const isLoading = field === null && current.querySelector('[data-loading]') !== null;
      const button = isLoading || !submits ? null : (current.querySelector(LAST) ?? current.querySelector(ANY));
      const first = field ?? (button as HTMLElement | null);
      first?.focus();
      // Stop only once the element really has the focus, because an editor that has just appeared cannot take it yet.
      if (first?.matches(':focus')) return selectProposal(first);
      left -= 1;
      if (left > 0) frame = requestAnimationFrame(poll);
    };
    frame = requestAnimationFrame(poll);
    return () => cancelAnimationFrame(frame);
  }, [dialog, submits]);

  const submit = (event: KeyboardEvent<HTMLElement>, isField: boolean): void => {
    const { key, repeat, currentTarget, nativeEvent } = event;
    if (!submits || key !== 'Enter' || repeat || event.defaultPrevented || nativeEvent.isComposing) return;
    if (!event.ctrlKey && !event.metaKey && !isField) return;
    event.preventDefault();
    event.stopPropagation();
    (currentTarget.querySelector<HTMLElement>(MAIN) ?? currentTarget.querySelector<HTMLElement>(STEP))?.click();
  };
  return {
    onKeyDown(event: KeyboardEvent<HTMLElement>): void {
      const { target } = event;
      // Treat the input as a dialog field only if it is not inside a `<form>`, where Enter submits that form instead.
      submit(event, target instanceof HTMLInputElement && target.form === null && !isToggle(target));
    },
    // Handle Enter on buttons in the capture phase, before they consume it. Radio options and dropdowns are buttons
    // too.
    onKeyDownCapture(event: KeyboardEvent<HTMLElement>): void {
      const { target, currentTarget } = event;
      if (target instanceof HTMLButtonElement && currentTarget.contains(target)) submit(event, target.matches(CHOSEN));
    },
  };
}

/**
 * Selects the initial text of an input, so that typing replaces it. Skips an input with `data-begun`, whose text is a
 * prefix that the user continues.
 */
function selectProposal(element: Element | null): void {
  if (element instanceof HTMLInputElement && !isToggle(element) && element.dataset['begun'] === undefined)
    element.select();
}

function isToggle({ type }: HTMLInputElement): boolean {
  return type === 'checkbox' || type === 'radio' || type === 'file';
}
