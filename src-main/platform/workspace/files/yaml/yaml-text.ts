import { isJetlabError } from '#basics/errors/errors.ts';
import { fileText } from '#basics/text/file-text.ts';
import type { YamlProblem } from './read-yaml-file.ts';

/** Decodes a file. If its encoding is not valid, returns a problem with the affected line instead of the text. */
export function yamlText(name: string, bytes: Uint8Array): { text: string; problems: YamlProblem[] } {
  try {
    return { text: fileText(name, bytes), problems: [] };
  } catch (error) {
    if (!isJetlabError(error, 'file-not-text')) throw error;
    const text = 'The line has bytes that are not UTF-8. Save the file as UTF-8';
    return { text: '', problems: [{ line: error.details.line, column: 1, field: '', text }] };
  }
}
