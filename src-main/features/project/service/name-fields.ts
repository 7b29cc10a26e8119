import type { ReadYaml } from '#platform/workspace/files/yaml/read-yaml-file.ts';

/**
 * Adds the field's name to the text of each problem. A line number alone does not identify a missing field, or one of
 * several fields on a line. If the field `jetlab` is wrong or missing, keeps only that problem, because the other
 * problems follow from it.
 */
export function nameFields<T>(kind: 'project' | 'request' | 'mock', read: ReadYaml<T>): ReadYaml<T> {
  if (read.file !== null) return read;
  const wrongKind = read.problems.find(({ field }) => field === 'jetlab');
  const problems = (wrongKind ? [wrongKind] : read.problems).map((problem) => {
    const { field, text } = problem;
    if (wrongKind && text.includes('missing')) return { ...problem, text: `The file lacks the line jetlab: ${kind}` };
    if (wrongKind) return { ...problem, text: `This is not a ${kind}: ${text.replace(/^it /, 'the field jetlab ')}` };
    return field === '' ? problem : { ...problem, text: text.replace(/^it(?= )/, () => `The field ${field}`) };
  });
  return { file: null, problems };
}
