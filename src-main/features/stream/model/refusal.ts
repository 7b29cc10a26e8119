import { isJetlabError } from '#basics/errors/errors.ts';

const REFUSALS = [
  'changed-meanwhile',
  'invalid-config',
  'no-quorum',
  'no-server',
  'no-suitable-peers',
  'not-allowed',
  'not-permitted',
  'server-refused',
  'subject-overlap',
] as const;

/** Whether the error proves that a change to a stream was not applied. A timeout, for example, does not prove that. */
export function isRefusal(error: unknown): boolean {
  return REFUSALS.some((code) => isJetlabError(error, code));
}
