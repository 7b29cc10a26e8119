/** Formats bytes as pairs of hex digits, 16 in each line. */
export function hexLines(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0'))
    .join(' ')
    .replaceAll(/((?:.. ){15}..) /g, '$1\n');
}
