import type { DesignProblem } from '#features/design/model/text/parse.ts';
import { playError } from './errors.ts';

/**
 * Refuses a design whose text has errors, such as a name that is listed twice. Lint errors are checked separately, by
 * `planPlay`.
 *
 * @throws JetlabError `play-has-errors`
 */
export function requirePlayable(name: string, problems: readonly DesignProblem[]): void {
  const errors = problems.flatMap(({ severity, line, text }) => (severity === 'error' ? `Line ${line}: ${text}.` : []));
  if (errors.length > 0) throw playError('play-has-errors', { name, errors });
}
