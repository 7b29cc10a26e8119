/** A long token with a digit, such as a UUID or a hash. */
const LONG_ID = /(?=[\w-]*\d)(?:[\w-]{20,}|\b[\da-f]{14,}\b)/g;

/** Shortens long ids in the middle, so that the last token of a subject stays in view. */
export function withShortIds(text: string): string {
  return text.replaceAll(LONG_ID, (id) => `${id.slice(0, 4)}…${id.slice(-5)}`);
}
