import { callersNamed, type Caller, type CallFilter, type CallMistake } from '#broker/observe/call/model/call-log.ts';
import type { Call } from '#broker/observe/call/model/call.ts';
import type { Lab } from '#cli/lab.ts';
import { callError } from '../model/errors.ts';

/** The answer of `jetlab calls`. */
export interface CallsAnswer {
  /** When the log began to record. */
  since: number;
  programs: Caller[];
  mistakes: CallMistake[];
  /** How many calls match. `calls` has the newest of them, oldest first. */
  total: number;
  calls: Call[];
}

/**
 * Reads the newest calls that match a filter, with the programs and mistakes that it is about.
 *
 * @throws JetlabError `call-log-off`; `caller-unknown`, unless the program may come later
 */
export async function readCalls(host: Lab['host'], filter: CallFilter, limit: number, { mayComeLater = false } = {}) {
  const overview = await host.call('calls.summary', null);
  if (!overview.isOn) throw callError('call-log-off', {});
  const { calls, total, version } = await host.call('calls.list', { filter, limit });
  const { program: name, since = 0 } = filter;
  const programs = callersNamed(overview, name);
  if (name !== undefined && programs.length === 0 && total === 0 && !mayComeLater)
    throw callError('caller-unknown', { name, known: overview.programs.map((each) => each.name) });
  const mistakes = overview.mistakes.filter(
    ({ program, calls: evidence }) =>
      (name === undefined || program === name || programs.some((each) => each.name === program)) &&
      evidence.some(({ at }) => at >= since),
  );
  const answer: CallsAnswer = { since: overview.since, programs, mistakes, total, calls };
  return { answer, version };
}
