import { isJetlabError } from '#basics/errors/errors.ts';
import { parseBytes } from '#basics/text/bytes.ts';
import type { LimitName } from '#features/design/model/lint/limits.ts';

/** Parses the text of a limit's input. An empty text gives the value `null`, which means the default limit. */
export function limitFrom(name: LimitName, text: string): { value: number | null } | { wrong: string } {
  if (text.trim() === '') return { value: null };
  if (name === 'max_payload') {
    try {
      const bytes = parseBytes(text);
      return bytes > 0 ? { value: bytes } : { wrong: 'The payload limit must be at least 1 B.' };
    } catch (error) {
      if (isJetlabError(error, 'invalid-config')) return { wrong: `${error.details.reason}.` };
      throw error;
    }
  }
  const value = Number(text.replaceAll(/[,_\s]/g, ''));
  return Number.isSafeInteger(value) && value > 0 ? { value } : { wrong: `“${text}” is not a whole number above 0.` };
}
