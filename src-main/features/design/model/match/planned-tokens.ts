import type { KnownTokens } from '#basics/subject/complete.ts';
import type { Placeholder } from '../document.ts';
import { placeholderAccepts, sampleValue } from '../placeholder.ts';

/** Maximum number of values of an enum that are suggested one by one. */
const MAX_VALUES = 8;

/**
 * Returns functions that validate and suggest values for a design's placeholders. They suggest a placeholder's listed
 * values and examples, or else a generated value.
 */
export function plannedTokens(placeholders: ReadonlyMap<string, Placeholder>): KnownTokens {
  return {
    accepts(name, token) {
      const placeholder = placeholders.get(name);
      return placeholder === undefined || placeholderAccepts(placeholder, token);
    },
    goOn(name, begun) {
      const placeholder = placeholders.get(name);
      if (placeholder === undefined) return begun === '' ? 'unknown' : [begun];
      const values = [...(placeholder.values ?? []), ...(placeholder.examples ?? [])]
        .filter((value) => value.startsWith(begun) && placeholderAccepts(placeholder, value))
        .slice(0, MAX_VALUES);
      if (values.length > 0) return values;
      if (begun === '') return [sampleValue(placeholder, 0)];
      return placeholderAccepts(placeholder, begun) ? [begun] : [];
    },
  };
}
