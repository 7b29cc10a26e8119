import { formatFew } from '#basics/text/count.ts';

/** The option of an export that keeps the values of secrets. */
export const WITH_SECRETS = ['--with-secrets', 'export the values of {{secret.NAME}} too, instead of ***'] as const;

/** Says which secrets an export has masked; `null` if none. */
export function describeMasked(names: readonly string[]): string | null {
  if (names.length === 0) return null;
  return `The export has *** in place of the ${names.length === 1 ? 'secret' : 'secrets'} ${formatFew([...names])}.`;
}
