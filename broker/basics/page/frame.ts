import { htmlDocument } from '../text/html-document.ts';
import type { Markup } from './markup.ts';
import { STYLES } from './styles.ts';

/** A complete HTML page in the style of Jetlab's reports. */
export function htmlPage(title: string, content: Markup): string {
  return htmlDocument({ title, css: STYLES.text, content: content.text });
}
