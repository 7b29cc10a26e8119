/** For each parsed map or list, the source text of each number or boolean that JavaScript would print differently. */
export type Spellings = Map<object, Map<string, string>>;

/**
 * Finds the spellings by comparing parsed values with a copy in which each number and boolean is its source text.
 *
 * @param written the copy, which has the same maps and lists as `values`
 */
export function spellingsOf(values: unknown, written: unknown): Spellings {
  const spellings: Spellings = new Map();
  const compare = (value: unknown, copy: unknown): void => {
    if (typeof value !== 'object' || value === null || typeof copy !== 'object' || copy === null) return;
    for (const [key, inner] of Object.entries(value)) {
      const text: unknown = Reflect.get(copy, key);
      if (typeof inner === 'object') compare(inner, text);
      else if (typeof text === 'string' && text !== String(inner))
        spellings.set(value, (spellings.get(value) ?? new Map<string, string>()).set(key, text));
    }
  };
  compare(values, written);
  return spellings;
}

/** Parses a valid JSON text, with each number as its source text. */
export function jsonAsWritten(text: string): unknown {
  return JSON.parse(
    text.replaceAll(/"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g, (token) => (token.startsWith('"') ? token : `"${token}"`)),
  );
}
