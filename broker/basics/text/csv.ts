/** The byte order mark. Without it, Excel reads a file in the regional encoding instead of UTF-8. */
export const CSV_BOM = '\uFEFF';

/**
 * Escapes a CSV cell as in RFC 4180. Also quotes a cell with a semicolon or a tab, because some spreadsheets split
 * cells there. A spreadsheet would run a cell that begins like a formula, so such a cell gets a leading apostrophe. The
 * package papaparse is not used, because it quotes more cells than that, for example every escaped formula.
 */
export function csvCell(text: string): string {
  const plain = /^\s*[=+\-@|\t\r]/.test(text) ? `'${text}` : text;
  return /[",;\t\r\n]/.test(plain) ? `"${plain.replaceAll('"', '""')}"` : plain;
}
