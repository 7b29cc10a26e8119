import type { Target } from '#features/target/service/target.ts';
import { userInfo } from '#platform/nats/user-info.ts';
import type { Verdict } from '../model/finding.ts';
import { forLogin, needsPermission } from '../model/for-login.ts';
import { ANSWER_MS } from './servers.ts';

/** Adapts the remedies in a verdict about remote servers to the permissions of the connection's login. */
export async function fitToLogin({ run }: Target, verdict: Verdict): Promise<Verdict> {
  if (!needsPermission(verdict)) return verdict;
  const user = await userInfo(run.account.pick('the permissions'), ANSWER_MS);
  return forLogin(verdict, user && (user.permissions ?? {}));
}
