import { CommanderError } from 'commander';
import { isJetlabError } from '#basics/errors/errors.ts';

/** The exit codes of `jetlab`. Scripts rely on them; the help and `docs/command-line.md` list them. */
export const EXIT = {
  ok: 0,
  /** Refused or failed, with a message that gives the reason. */
  refused: 1,
  /** Wrong usage. */
  usage: 2,
  /** No lab is running for the workspace. */
  noLab: 3,
  /** The connection to the lab was lost, so the result of the action is unknown. */
  lostContact: 4,
  /** `fail`, `invalid` and `inconclusive` are verdicts of an experiment. `pass` exits with 0. */
  fail: 10,
  invalid: 11,
  inconclusive: 12,
  /** Ended by Ctrl C before it was done. */
  interrupted: 130,
} as const;

export function exitCodeOf(error: unknown): number {
  if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.ok : EXIT.usage;
  if (isJetlabError(error, 'lab-not-running')) return EXIT.noLab;
  if (isJetlabError(error, 'host-disconnected')) return EXIT.lostContact;
  if (isJetlabError(error, 'bad-input')) return EXIT.usage;
  return EXIT.refused;
}
