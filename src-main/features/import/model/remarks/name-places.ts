import { saysSubjects } from '../formats/table/column-titles.ts';
import type { ReadLine } from '../imported-design.ts';
import { listRemark, type Remark } from './remark.ts';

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

/** Reports the subjects of a list that can be headings: single tokens among longer names, capitals, or `name`. */
export function assumedHeadings(entries: readonly ReadLine[]): Remark[] {
  const subjects = entries.filter(({ is }) => is === 'subject');
  const words = subjects.filter(({ became }) => !became.includes('.'));
  const capitalized = words.filter(({ became }) => /^\p{Lu}/u.test(became));
  const titles = words.filter(({ became }) => /^(?:names?|total)$/i.test(became));
  const doubtful = [words, capitalized, titles].find(({ length }) => length > 0 && length < subjects.length) ?? [];
  return listRemark(
    'possible-headings',
    doubtful.map(({ found, line }) => [found, line]),
  );
}
