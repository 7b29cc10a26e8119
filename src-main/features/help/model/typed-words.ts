/**
 * Splits a command line that ends at the cursor into words, without their quotes. The last word is the one being
 * typed, and is empty after a space.
 *
 * @param escape the character that makes the next one literal: a backslash, or a backtick in PowerShell
 */
export function typedWords(line: string, escape: string): string[] {
  const words: string[] = [];
  let word: string | null = null;
  let quote: string | null = null;
  let isEscaped = false;
  for (const char of line) {
    if (isEscaped) {
      word = (word ?? '') + char;
      isEscaped = false;
    } else if (char === escape && quote !== "'") {
      isEscaped = true;
    } else if (quote === null && /\s/.test(char)) {
      if (word !== null) words.push(word);
      word = null;
    } else if (char === quote || (quote === null && /["']/.test(char))) {
      quote = quote === null ? char : null;
      word ??= '';
    } else {
      word = (word ?? '') + char;
    }
  }
  return [...words, word ?? ''];
}
