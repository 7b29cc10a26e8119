import { readAccountLimits } from '#broker/cluster/limits/model/account-limits.ts';
import { streamDetail } from '#features/stream/service/stream-info.ts';
import type { Target } from '#features/target/service/target.ts';
import type { Verdict } from '../model/finding.ts';
import { forAccount, forUnknownAccount, needsAccount } from '../model/for-account.ts';
import { ANSWER_MS, optional } from './servers.ts';

/** Adapts the remedies to the account's limits. If those cannot be read, the remedies say so. */
export async function fitToAccount(target: Target, verdict: Verdict): Promise<Verdict> {
  if (!needsAccount(verdict)) return verdict;
  const { api } = target.run.account;
  const [account, listed] = await Promise.all([
    optional(api.accountInfo({ request: 'the account', timeoutMs: ANSWER_MS }), null),
    optional(api.listStreams({ request: 'the streams', timeoutMs: ANSWER_MS }), null),
  ]);
  const streams = listed?.['streams'];
  if (account === null || !Array.isArray(streams)) return forUnknownAccount(verdict);
  const fitted = forAccount(
    verdict,
    readAccountLimits(account),
    streams.map((info) => streamDetail(info)),
  );
  // The streams on later pages of the list count towards the limits too.
  return Number(listed?.['total']) > streams.length ? forUnknownAccount(fitted) : fitted;
}
