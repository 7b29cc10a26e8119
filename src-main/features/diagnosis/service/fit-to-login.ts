import type { Target } from '#features/target/service/target.ts';
import { userInfo } from '#platform/nats/user-info.ts';
import type { Verdict } from '../model/finding.ts';
import { forLogin, needsPermission } from '../model/for-login.ts';
import { forPrefix } from '../model/for-prefix.ts';
import { ANSWER_MS } from './servers.ts';

/** Adapts a verdict about remote servers to the connection's API prefix and the permissions of its login. */
export async function fitToLogin(target: Target, judged: Verdict): Promise<Verdict> {
  const verdict = forPrefix(judged, target.run.account.endpoint.apiPrefix);
  return needsPermission(verdict) ? forLogin(verdict, await permissionsOf(target)) : verdict;
}

/** The permissions of the connection's login; `null` if the server does not report them. */
export async function permissionsOf({ run }: Target) {
  const user = await userInfo(run.account.pick('the permissions'), ANSWER_MS);
  return user && (user.permissions ?? {});
}
