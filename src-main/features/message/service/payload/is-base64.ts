/**
 * Whether a text is Base64, in the usual or the URL alphabet, with or without padding. Node decodes any text, and drops
 * what does not fit, so this checks that the bytes give the same text again.
 */
export function isBase64(text: string): boolean {
  const digits = text
    .replace(/={1,2}$/, '')
    .replaceAll('+', '-')
    .replaceAll('/', '_');
  return Buffer.from(digits, 'base64url').toString('base64url') === digits;
}
