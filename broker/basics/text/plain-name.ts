/**
 * Suggests a name that is close to the typed one and has only the letters A to Z, digits, - and _: `my orders` ->
 * `my-orders`, `Größe` -> `Grosse`. Returns `null` if the typed name has letters without a Latin equivalent, such as
 * Greek ones, or if nothing is left of it.
 *
 * @param more further allowed characters, written as in a character class of a regular expression
 */
export function plainName(text: string, more = ''): string | null {
  const latin = text.normalize('NFKD').replaceAll(/\p{M}/gu, '').replaceAll('ß', 'ss');
  if (/[^\P{L}A-Za-z]/u.test(latin)) return null;
  const plain = latin.replaceAll(new RegExp(`[^-\\w${more}]+`, 'g'), '-').replaceAll(/^-+|-+$/g, '');
  return plain === '' ? null : plain;
}
