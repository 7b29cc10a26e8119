import { JetlabError } from '#basics/errors/errors.ts';
import { targetError } from '#features/target/model/errors.ts';
import { projectError } from '../model/errors.ts';
import type { FileWarning } from '../model/request/junit.ts';

/**
 * Chooses the connection of a run of requests; `null` for the lab. An environment wins over `JETLAB_CONTEXT`, and must
 * agree with `--context`.
 *
 * @param typed the options of the command line
 * @param context the connection of the environment
 * @param given the connection of `--context` or `JETLAB_CONTEXT`
 * @throws JetlabError `environment-other-connection`, `lab-only`
 */
export function connectionOf(
  typed: { env?: string; context?: string; during?: string },
  context: string | undefined,
  given: string | null,
  warn: (warning: FileWarning) => void,
): string | null {
  const { env: name } = typed;
  if (name === undefined || context === undefined) return given;
  if (typed.during !== undefined)
    throw JetlabError.fromData({
      ...targetError('lab-only', { what: 'experiments' }).toData(),
      help: `The environment ${name} works on the connection ${context}. Leave out one of --env and --during.`,
    });
  if (given === null || given === context) return context;
  if (typed.context !== undefined) throw projectError('environment-other-connection', { name, context, given });
  warn({ file: '', text: `The requests go to ${context}, as the environment ${name} says, and not to ${given}.` });
  return context;
}
