/**
 * Parses a number from a spreadsheet: `1,234.5`, `1 234,5`, `1.234,5` or `0,5`. Ambiguous numbers are read as in
 * English: `1,234` is 1234, and `1.234` has a fraction. Returns `NaN` if the text is not a number.
 */
export function readNumber(text: string): number {
  const plain = text.trim().replaceAll(/(?<=\d)[\s'’](?=\d{3}(?!\d))/g, '');
  if (/^[1-9]\d{0,2}(,\d{3})+(\.\d+)?$/.test(plain)) return Number(plain.replaceAll(',', ''));
  if (/^(\d+|\d{1,3}(\.\d{3})+),\d+$/.test(plain)) return Number(plain.replaceAll('.', '').replace(',', '.'));
  return plain === '' ? Number.NaN : Number(plain);
}
