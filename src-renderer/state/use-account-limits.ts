import type { AccountLimits } from '#broker/cluster/limits/model/account-limits.ts';
import { useAnswer, useTopic } from '#renderer/host/index.ts';

/** The limits of the account, as its servers report them; `undefined` while they are not known. */
export function useAccountLimits(): AccountLimits | undefined {
  const again = useTopic('limits.state', null)?.summary;
  return useAnswer('site.account', null, { again }).answer ?? undefined;
}
