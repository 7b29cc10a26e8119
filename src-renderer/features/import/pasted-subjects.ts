import { subjectsIn } from '#features/import/model/formats/list/subject-list.ts';

/**
 * Returns the subject input's new text after a list of subjects was pasted into it; `null` if fewer than two were
 * pasted. If the input holds a prefix such as `orders.` and only single tokens are pasted, each token gets that prefix.
 * If whole subjects are pasted, the prefix is dropped.
 */
export function withPasted(text: string, pasted: string): string | null {
  const subjects = subjectsIn(pasted);
  if (subjects.length < 2) return null;
  const typed = text.trim();
  const isBranch = typed.endsWith('.');
  if (isBranch && subjects.every((subject) => !subject.includes('.')))
    return subjects.map((subject) => typed + subject).join(', ');
  return [...(isBranch || typed === '' ? [] : [typed]), ...subjects].join(', ');
}
