import { isJetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import type { ConfigProblem } from '#features/config/model/config-problem.ts';

/**
 * A minimal context for `checkStreamConfig`, three servers and no other streams, to check a configuration on its own.
 */
export const LAB = { servers: 3, existing: [] };

/**
 * Replaces the text of a server's `invalid-config` refusal with that of Jetlab's matching check, which names the value
 * and the rule. The server may say no more than "invalid subject".
 *
 * @param problems what Jetlab's checks have found in the refused configuration
 */
export function explained(refusal: unknown, problems: readonly ConfigProblem<string, unknown>[]): unknown {
  if (!isJetlabError(refusal, 'invalid-config')) return refusal;
  const { details, cause } = refusal;
  const alike = problems.filter(({ severity, code }) => severity === 'error' && code === details.serverCode);
  const known = alike.find(({ field }) => field === details.field) ?? alike[0];
  if (known === undefined) return refusal;
  const reason = known.text.replace(/\.$/, '');
  return natsError('invalid-config', { ...details, field: known.field, reason }, { cause });
}
