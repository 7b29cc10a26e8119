import { hasUnsaved, setUnsaved } from '#renderer/ui/unsaved.ts';

/** The prefix of the keys of drafts in the session storage. */
export const DRAFTS_KEY_PREFIX = 'jetlab.drafts.';

/**
 * Registers the drafts that survived a reload as unsaved work, even if their screens have not loaded yet. When a screen
 * loads, its own store takes over that registration.
 */
export function registerStoredDrafts(): void {
  for (const key of Object.keys(sessionStorage)) {
    if (!key.startsWith(DRAFTS_KEY_PREFIX) || hasUnsaved(key)) continue;
    setUnsaved(key, [{ name: `Changed ${key.slice(DRAFTS_KEY_PREFIX.length)}`, survivesReload: true }]);
  }
}
