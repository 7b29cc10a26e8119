import { readAccountLimits, type AccountLimits } from '#domain/limits/account-limits.ts';
import { parseLimits, writeLimits } from '#domain/limits/limit-text.ts';
import type { Limits } from '#domain/limits/limits.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { withoutLimits } from '../model/change.ts';
import { limitsError } from '../model/errors.ts';

interface ReadLimits {
  values: Limits;
  remarks: string[];
}

/**
 * Reads the limits of other servers as a client of the account sees them, in the form that the lab can take.
 *
 * @param tier the tier to take if the account has tiers; `null` takes R3, or else the last one
 * @throws JetlabError `tier-unknown`, and the reason if the account's limits cannot be read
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
