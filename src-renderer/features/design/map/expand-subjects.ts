/**
 * Expands a comma-separated text into subjects. Alternatives are in round brackets, separated by bars:
 * `orders.{region}.(created|paid)` gives two subjects.
 */
export function expandSubjects(text: string): string[] {
  const parts = text.split(/,(?![^()]*\))/).map((part) => part.trim());
  return parts.filter((part) => part !== '').flatMap(expandAlternatives);
}

/**
 * Expands the alternatives of one subject into at most 200 subjects. Nested brackets are treated as ordinary
 * characters.
 */
function expandAlternatives(trimmed: string): string[] {
  let results = [''];
  let rest = trimmed;
  for (;;) {
    const open = rest.indexOf('(');
    const close = rest.indexOf(')', open);
    if (open < 0 || close < 0) return results.map((head) => head + rest).slice(0, MAX_SUBJECTS);
    const before = rest.slice(0, open);
    const choices = rest
      .slice(open + 1, close)
      .split('|')
      .map((choice) => choice.trim());
    results = results.flatMap((head) => choices.map((choice) => head + before + choice)).slice(0, MAX_SUBJECTS);
    rest = rest.slice(close + 1);
  }
}

const MAX_SUBJECTS = 200;
