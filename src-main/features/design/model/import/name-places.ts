import { saysSubjects } from './column-titles.ts';

const TITLE = /^\s*(?:#|\/\/)|:[\s*]*$/;

/**
 * Returns a function that tells whether a line is under a title that announces subjects. It checks the nearest title
 * above the line, or the file name if there is none. A title is a heading, a comment, or a line that ends with a colon.
 */
export function underSubjects(text: string, fileName: string): (line: number) => boolean {
  let isSaid = saysSubjects(fileName);
  const said = text.split('\n').map((line) => {
    const above = isSaid;
    if (TITLE.test(line) || saysSubjects(line)) isSaid = saysSubjects(line);
    return above;
  });
  return (line) => said[line - 1] ?? false;
}
