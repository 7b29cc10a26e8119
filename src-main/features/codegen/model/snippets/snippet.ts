import { jsonText } from '../spelling.ts';

export interface Snippet {
  language: 'CLI' | 'TypeScript' | 'Go' | 'Python' | 'Java' | 'C#' | 'Rust';
  /** The name for the sample's file, as the language's compiler or runtime expects it. */
  fileName: string;
  /** The whole file, with a final line break. */
  code: string;
}

/** One quoted URL per line, with `indent` before it and a comma after it. */
export function quotedLines(urls: readonly string[], indent: string): string {
  return urls.map((url) => `${indent}${jsonText(url)},`).join('\n');
}
