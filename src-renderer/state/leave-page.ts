import { unsavedWork } from '#renderer/ui/unsaved.ts';

/** Resolves with whether the user agrees to lose the unsaved work. */
type Confirm = () => Promise<boolean>;

let confirm: Confirm | null = null;
let isLeavingSafely = false;

/** Sets the confirmation that the desktop app uses. A browser asks by itself, at `beforeunload`. */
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

/** Loads another page of this host, or this page again. Asks first if that loses unsaved work. */
export function leavePage(load: () => void): void {
  isLeavingSafely = unsavedWork().every(({ survivesReload, isInDialog }) => survivesReload || isInDialog);
  if (isLeavingSafely || confirm === null) load();
  else void confirm().then((discards) => discards && load());
}
