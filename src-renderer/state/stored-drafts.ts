import type { StoreApi } from 'zustand';
import { SECRET_NAME } from '#features/message/model/secret-name.ts';
import { trackUnsaved } from '#renderer/ui/unsaved.ts';
import { DRAFTS_KEY_PREFIX } from './earlier-drafts.ts';

type Drafts<Draft> = Readonly<Record<string, Draft>>;

interface DraftFormat<Draft> {
  isDraft: (value: unknown) => value is Draft;
  /** Returns all texts in a draft, which are checked for secrets. */
  textsOf: (draft: Draft) => string[];
  /** The name to show in the confirmation before the draft is lost. */
  nameOf: (path: string) => string;
}

/**
 * Persists the drafts of `store` in session storage, which belongs to one window and survives a reload. Also reports
 * them as unsaved work, so that the user is warned before they are lost. A draft stays in memory only if it may contain
 * a secret, or if writing to session storage fails.
 */
export function storeDrafts<Draft>(
  kind: string,
  store: StoreApi<{ drafts: Drafts<Draft> }>,
  { isDraft, textsOf, nameOf }: DraftFormat<Draft>,
): void {
  const key = `${DRAFTS_KEY_PREFIX}${kind}`;
  store.setState({ drafts: read(key, isDraft) });
  trackUnsaved(key, store, ({ drafts }) => {
    const harmless = Object.entries(drafts).filter(([, draft]) => !textsOf(draft).some(mayContainSecret));
    const stored = new Set(write(key, harmless) ? harmless.map(([path]) => path) : []);
    return Object.keys(drafts).map((path) => ({ name: nameOf(path), survivesReload: stored.has(path) }));
  });
}

/** Matches values that look like secrets: a Bearer token, a password in a URL, a PEM key, a JWT, or an NKey seed. */
const SECRET_VALUE = /\bBearer +[\w-]|:\/\/[^\s/@]+@|-----BEGIN|\beyJ[\w-]{8}|\bS[AOU][A-Z2-7]{56}\b/;
/**
 * Matches a field whose value is only a `{{…}}` reference, perhaps after one word, such as `Authorization: Bearer
 * {{secret.TOKEN}}`. Such a field does not contain the secret itself.
 */
const FIELD_WITH_REFERENCE = /[\w-]{1,100}["']?: *["']?(?:\w+ )?\{\{[^{}\n]*\}\}["']? *(?=[,}]|$)/gm;

/**
 * Whether a draft may contain a secret. Searches the text without parsing it, because a draft is often not valid YAML.
 * Returns `true` when in doubt.
 */
export function mayContainSecret(text: string): boolean {
  const rest = text.replaceAll(FIELD_WITH_REFERENCE, '').replaceAll(/\{\{ *(?:secret|env)\.\w+ *\}\}/g, '');
  return SECRET_NAME.test(rest) || SECRET_VALUE.test(rest);
}

function read<Draft>(key: string, isDraft: (value: unknown) => value is Draft): Drafts<Draft> {
  try {
    const stored = Object.entries(JSON.parse(sessionStorage.getItem(key) ?? '{}') as object);
    return Object.fromEntries(stored.filter((entry): entry is [string, Draft] => isDraft(entry[1])));
  } catch {
    return {};
  }
}

/** Writes the drafts, and returns whether the storage accepted them. */
function write(key: string, drafts: [string, unknown][]): boolean {
  try {
    // Remove the old drafts first. Otherwise, if `setItem` fails on a full storage, a reload would restore outdated
    // drafts.
    sessionStorage.removeItem(key);
    if (drafts.length > 0) sessionStorage.setItem(key, JSON.stringify(Object.fromEntries(drafts)));
    return true;
  } catch {
    return false;
  }
}
