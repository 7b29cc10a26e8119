/**
 * One token of a pattern, or of a design's subject with placeholders such as `{region}`. `any` is a `*`, and `tail` is
 * a `>` at the end.
 */
export type Token =
  | { is: 'literal'; text: string }
  | { is: 'placeholder'; text: string; name: string }
  | { is: 'any'; text: string }
  | { is: 'tail'; text: string };

const PLACEHOLDER = /^\{([^{}.\s]+)\}$/;

/** Classifies one token. A placeholder must be the whole token: `pre-{region}` is a literal. */
export function tokenOf(text: string): Token {
  if (text === '*') return { is: 'any', text };
  if (text === '>') return { is: 'tail', text };
  const name = text.startsWith('{') ? PLACEHOLDER.exec(text)?.[1] : undefined;
  return name === undefined ? { is: 'literal', text } : { is: 'placeholder', text, name };
}

export function tokensOf(subject: string): Token[] {
  return subject.split('.').map(tokenOf);
}
