import { tokensOf, type Token } from './tokens.ts';

/** Supplies the values that a placeholder such as `{region}` can take, for completing a subject. */
export interface KnownTokens {
  accepts(name: string, token: string): boolean;
  /**
   * Returns the known values of the placeholder `name` that start with the typed prefix `begun`; `unknown` if there is
   * no suggestion.
   */
  goOn(name: string, begun: string): readonly string[] | 'unknown';
}

/** The `KnownTokens` to use when no placeholder has known values: it accepts any token and suggests none. */
const NOTHING_KNOWN: KnownTokens = { accepts: () => true, goOn: (_, begun) => (begun === '' ? 'unknown' : [begun]) };

/**
 * Returns completions of the typed text that match `subject`, which is a pattern or a subject with placeholders.
 * Returns none if nothing matches or the text is already complete. The first placeholder with several known values
 * gives one completion per value. A completion stops before a token without a known value: `orders.>` and
 * `orders.*.paid` both complete to `orders.`.
 */
export function completeSubject(typed: string, subject: string, known: KnownTokens = NOTHING_KNOWN): string[] {
  const wanted = tokensOf(subject);
  const given = typed.split('.');
  if (given.length > wanted.length && wanted.at(-1)?.is !== 'tail') return [];
  let heads: string[] = [''];
  let hasBranched = false;
  for (const [at, token] of wanted.entries()) {
    const text = given[at];
    const isWhole = at < given.length - 1;
    const values = text !== undefined && isWhole ? whole(token, text, known) : goOn(token, text ?? '', known);
    if (values === 'unknown') return heads.filter((head) => head.length > typed.length);
    if (values.length === 0) return [];
    const taken = hasBranched ? values.slice(0, 1) : values;
    hasBranched ||= values.length > 1;
    const dot = at < wanted.length - 1 ? '.' : '';
    heads = heads.flatMap((head) => taken.map((value) => `${head}${value}${dot}`));
  }
  return heads.filter((head) => head !== typed);
}

/**
 * Matches a token that the user has finished typing against the corresponding token of the pattern. Returns `[text]` if
 * it fits, an empty list if not, and `unknown` if the pattern's token is `>`.
 */
function whole(token: Token, text: string, known: KnownTokens): readonly string[] | 'unknown' {
  if (token.is === 'tail') return 'unknown';
  if (token.is === 'literal') return token.text === text ? [text] : [];
  if (text === '') return [];
  return token.is !== 'placeholder' || known.accepts(token.name, text) ? [text] : [];
}

function goOn(token: Token, begun: string, known: KnownTokens): readonly string[] | 'unknown' {
  if (token.is === 'literal') return token.text.startsWith(begun) ? [token.text] : [];
  return token.is === 'placeholder' ? known.goOn(token.name, begun) : NOTHING_KNOWN.goOn('', begun);
}
