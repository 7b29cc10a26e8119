/** Removes the Markdown code fence from a pasted text, if it has one. The lines inside stay unchanged. */
export function withoutFence(text: string): string {
  const inner = /^\s*```[\w+-]*\r?\n([^]*)\r?\n```\s*$/.exec(text)?.[1];
  return inner === undefined || inner.includes('```') ? text : text.replaceAll(/^```.*$/gm, '');
}

/**
 * Cleans up YAML or JSON that was copied from a page or chat: removes the code fence, and replaces no-break spaces
 * around names and values with ordinary spaces. No-break spaces inside a value stay.
 */
export function pastedYaml(text: string): string {
  const plain = withoutFence(text);
  if (!plain.includes('\u00a0')) return plain;
  return plain.replaceAll(/^[ \t\u00a0-]*|(?<=:)[ \u00a0]+|[ \u00a0]+$/gm, (blanks) =>
    blanks.replaceAll('\u00a0', ' '),
  );
}
