import { readAccountLimits, type AccountLimits } from '#broker/cluster/limits/model/account-limits.ts';
import { parseLimits, writeLimits } from '#broker/cluster/limits/model/limit-text.ts';
import type { Limits } from '#broker/cluster/limits/model/limits.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { withoutLimits } from '../model/change.ts';
import { limitsError } from '../model/errors.ts';

interface ReadLimits {
  values: Limits;
  remarks: string[];
}

/**
 * Reads the limits of remote servers, as far as a client of the account can see them, and converts them to limits for
 * the lab.
 *
 * @param tier the tier to use if the account has tiers. With `null` it is R3, or the last tier if there is no R3
 * @throws JetlabError `tier-unknown`, or the error of the request for the account's limits
 */
export async function readLimits(account: AccountSession, tier: string | null): Promise<ReadLimits> {
  const answer = await account.api.accountInfo({ request: 'the limits of the account' });
  const { values, remarks } = ofTier(readAccountLimits(answer), tier);
  const maxPayload = await account.messageLimit(account.pick('the limits of a server'), Infinity);
  const all = { ...values, ...(maxPayload !== null && { max_payload: maxPayload }) };
  const { problems } = parseLimits(writeLimits(all));
  return {
    values: withoutLimits(
      all,
      problems.map(({ name }) => name),
    ),
    remarks: [
      ...remarks,
      ...problems.map(({ name, text }) => `${name} is left out: ${text}.`),
      'Not read: sync_interval, and the limits in the jetstream block of the servers. Clients are not told them.',
    ],
  };
}

/** Picks the limits of one tier, because the lab has a single set of limits for all streams. */
function ofTier({ limits, tiers }: AccountLimits, wanted: string | null): ReadLimits {
  const names = Object.keys(tiers).toSorted();
  const tier = wanted?.toUpperCase() ?? (names.includes('R3') ? 'R3' : names.at(-1));
  if (tier === undefined) return { values: limits, remarks: [] };
  const values = names.includes(tier) ? tiers[tier] : undefined;
  if (values === undefined) throw limitsError('tier-unknown', { tier, tiers: names });
  const remark = `The account has limits for each number of replicas: ${names.join(', ')}. These are those of ${tier}, for all streams. Its storage is multiplied by its replicas, because the lab counts each replica.`;
  return { values, remarks: [remark] };
}
