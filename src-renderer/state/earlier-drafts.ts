import { hasUnsaved, setUnsaved } from '#renderer/ui/unsaved.ts';

/** The prefix of the keys of drafts in the session storage. */
export const DRAFTS_KEY_PREFIX = 'jetlab.drafts.';

/**
 * After a reload, reports the drafts in session storage as unsaved work, even if the screens that own them have not
 * loaded yet. Once such a screen loads, it reports its drafts itself.
 */
export function registerStoredDrafts(): void {
  for (const key of Object.keys(sessionStorage)) {
    if (!key.startsWith(DRAFTS_KEY_PREFIX) || hasUnsaved(key)) continue;
    setUnsaved(key, [{ name: `Changed ${key.slice(DRAFTS_KEY_PREFIX.length)}`, survivesReload: true }]);
  }
}
