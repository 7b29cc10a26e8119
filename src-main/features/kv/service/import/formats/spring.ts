import type { JetlabError } from '#basics/errors/errors.ts';
import { asText, type ParsedKey } from '../parsed-key.ts';

/** The profile name that means "no profile". It selects the documents that are not tied to a profile. */
const DEFAULT = 'default';

/**
 * Returns the keys to import from a file with several documents. If documents are tied to Spring profiles, only those
 * for the chosen profile and those without a profile count, and later values override earlier ones. Otherwise all keys
 * are returned.
 */
export function chooseProfile(
  documents: readonly ParsedKey[][],
  options: { delimiter: string; profile: string | undefined; refuse: (problems: string[]) => JetlabError },
): ParsedKey[] {
  const names = ['spring.config.activate.on-profile', 'spring.profiles'].map((name) =>
    name.replaceAll('.', options.delimiter),
  );
  const parts = documents.map((keys) => {
    const mark = keys.find(({ key }) => names.includes(key));
    const text = mark === undefined ? '' : (asText(mark.value) ?? '');
    return { keys, line: mark?.line ?? null, profiles: text.split(/[[\]",\s]+/).filter(Boolean) };
  });
  const marked = parts.filter(({ profiles }) => profiles.length > 0);
  const known = new Set([...marked.flatMap(({ profiles }) => profiles), DEFAULT]);
  if (marked.length === 0) return documents.flat();
  if (options.profile === undefined || !known.has(options.profile)) {
    const lines = marked.map(({ line, profiles }) => `line ${line}: this part is only for ${profiles.join(', ')}`);
    const choice = `choose a profile: ${[...known].join(', ')} (--profile on the command line)`;
    throw options.refuse([...lines.slice(0, 5), choice]);
  }
  const { profile } = options;
  const chosen = parts.filter(({ profiles }) => profiles.length === 0 || profiles.includes(profile));
  return [...new Map(chosen.flatMap(({ keys }) => keys.map((key) => [key.key, key] as const))).values()];
}
