import { tokensOf } from '#basics/subject/tokens.ts';

/**
 * Returns the destination for a mapping between two planned subjects. Each placeholder of `to` is filled from the
 * placeholder of `from` with the same name, or else from the next unused placeholder of `from`. `null` if `from` has
 * too few placeholders.
 */
export function destinationOf(from: string, to: string): string | null {
  const isWild = ({ is }: { is: string }): boolean => is === 'placeholder' || is === 'any';
  const wild = tokensOf(from).filter(isWild);
  const tokens = tokensOf(to);
  const isNamed = (text: string): boolean => text !== '*' && tokens.some((token) => token.text === text);
  const spare = [...wild.keys()].filter((at) => !isNamed(wild[at]?.text ?? ''));
  const written = tokens.map((token) => {
    if (!isWild(token)) return token.text;
    const named = token.is === 'any' ? -1 : wild.findIndex(({ text }) => text === token.text);
    const at = named < 0 ? spare.shift() : named;
    return at === undefined ? null : `{{wildcard(${at + 1})}}`;
  });
  return written.includes(null) ? null : written.join('.');
}
