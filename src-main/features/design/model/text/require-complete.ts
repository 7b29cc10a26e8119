import { designError } from '../errors.ts';
import type { DesignProblem } from './parse.ts';

/** The lists of a design that are applied to a cluster. The other lists only describe the system. */
const APPLIED = ['streams', 'consumers', 'mappings', 'roles'];

/**
 * Throws if some values in a design's file were invalid and are therefore missing from the design. Using such a design
 * is unsafe: a role without its permissions could do everything, and a stream without its subjects would store
 * different subjects.
 *
 * @param of `applied` checks only the lists that are applied to a cluster; `whole` checks everything
 * @throws JetlabError `design-incomplete`
 */
export function requireComplete(name: string, problems: readonly DesignProblem[], of: 'whole' | 'applied'): void {
  const unread = problems.filter(
    ({ kind, path }) => kind === 'value' && (of === 'whole' || APPLIED.includes(path.split('.', 1)[0] ?? '')),
  );
  if (unread.length === 0) return;
  throw designError('design-incomplete', {
    name,
    problems: unread.map(({ line, column, text }) => ({ line, column, text })),
  });
}
