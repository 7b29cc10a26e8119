const ROW = 16;

/** Formats a hex dump with sixteen bytes per row: the offset, four groups of four bytes, and the ASCII characters. */
export function hexText(bytes: Uint8Array, maxChars: number): { text: string; isCut: boolean } {
  const rows: string[] = [];
  const digits = Math.max(3, (bytes.length - 1).toString(16).length);
  let length = 0;
  let isCut = false;
  for (let at = 0; at < bytes.length; at += ROW) {
    const row = rowText(bytes.subarray(at, at + ROW), at, digits);
    length += row.length + 1;
    isCut = length > maxChars && rows.length > 0;
    if (isCut) break;
    rows.push(row);
  }
  return { text: rows.join('\n'), isCut };
}

function rowText(row: Uint8Array, at: number, digits: number): string {
  let hex = '';
  let letters = '';
  for (let i = 0; i < ROW; i += 1) {
    const byte = row[i];
    hex += `${i > 0 && i % 4 === 0 ? ' ' : ''}${byte === undefined ? '  ' : byte.toString(16).padStart(2, '0')} `;
    if (byte !== undefined) letters += byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '.';
  }
  return `${at.toString(16).padStart(digits, '0')}  ${hex} ${letters}`;
}
