/**
 * Builds HTML pages that are saved as files, such as reports: a template tag that escapes every text, and their common
 * layout.
 */
export { htmlPage } from './frame.ts';
export { html, Markup } from './markup.ts';
