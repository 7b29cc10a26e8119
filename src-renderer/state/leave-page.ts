import { unsavedWork } from '#renderer/ui/unsaved.ts';

/** Resolves with whether the user agrees to lose the unsaved work. */
type Confirm = () => Promise<boolean>;

let confirm: Confirm | null = null;
let isLeavingSafely = false;

/**
 * Sets the function with which the desktop app asks the user before unsaved work is lost. A browser needs none, because
 * it shows its own prompt at `beforeunload`.
 */
export function confirmLeavingWith(ask: Confirm | null): void {
  confirm = ask;
}

/**
 * Whether `leavePage` has started a navigation that loses no work, so that `beforeunload` need not ask. Reading the
 * flag resets it.
 */
export function takeSafeLeave(): boolean {
  const answer = isLeavingSafely;
  isLeavingSafely = false;
  return answer;
}

/**
 * Calls `load`, which reloads this page or replaces it with another. If that would lose unsaved work, the user is asked
 * first.
 */
export function leavePage(load: () => void): void {
  isLeavingSafely = unsavedWork().every(({ survivesReload, isInDialog }) => survivesReload || isInDialog);
  if (isLeavingSafely || confirm === null) load();
  else void confirm().then((discards) => discards && load());
}
