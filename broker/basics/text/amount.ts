/** A regular expression source that matches the amount before a unit: `1.5`, `1,5`, `1,000`, `1 000`. */
export const AMOUNT = String.raw`[1-9]\d{0,2}(?:[,_ ]\d{3})+(?:\.\d+)?(?!\d)|\d+(?:[.,]\d+)?|[.,]\d+`;

/**
 * Parses a number as people type it; returns NaN for anything else. A comma before exactly three digits separates
 * thousands, as in `1,000`. Any other comma is a decimal separator, as in `1,5` and `0,125`.
 */
export function parseAmount(text: string): number {
  if (!new RegExp(`^(?:${AMOUNT})$`).test(text)) return NaN;
  const isGrouped = /^[1-9]\d{0,2}([,_ ]\d{3})+(\.\d+)?$/.test(text);
  return Number(isGrouped ? text.replaceAll(/[,_ ]/g, '') : text.replace(',', '.'));
}
