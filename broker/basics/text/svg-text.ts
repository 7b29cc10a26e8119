import { visibleText } from './visible-text.ts';

const ENTITIES: Record<string, string> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/**
 * Escapes a text for an SVG or HTML file, so that a name never becomes markup. Control characters get a label, because
 * XML does not allow them even when escaped.
 */
export function svgText(text: string): string {
  return text
    .replace(/[\t\n\r]/g, ' ')
    .replace(/[\p{Cc}\p{Bidi_Control}\p{Surrogate}]/gu, visibleText)
    .replace(/[\uFFFE\uFFFF]/g, '\uFFFD')
    .replace(/[&<>"]/g, (letter) => ENTITIES[letter] ?? letter);
}
