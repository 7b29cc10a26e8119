import type { Target } from '#features/target/service/target.ts';
import { userInfo } from '#platform/nats/user-info.ts';
import type { Verdict } from '../model/finding.ts';
import { forLogin, needsPermission, withAckPermission } from '../model/for-login.ts';
import { forPrefix } from '../model/for-prefix.ts';
import { ANSWER_MS } from './servers.ts';

/**
 * Adapts a verdict about remote servers to the connection's API prefix and the permissions of its login.
 *
 * @param unacked the diagnosed consumer, if it waits for acks
 */
export async function fitToLogin(
  { run }: Target,
  judged: Verdict,
  unacked?: { stream: string; consumer: string },
): Promise<Verdict> {
  const verdict = forPrefix(judged, run.account.endpoint.apiPrefix);
  if (unacked === undefined && !needsPermission(verdict)) return verdict;
  const user = await userInfo(run.account.pick('the permissions'), ANSWER_MS);
  const permissions = user && (user.permissions ?? {});
  return forLogin(unacked ? withAckPermission(verdict, permissions, unacked) : verdict, permissions);
}
