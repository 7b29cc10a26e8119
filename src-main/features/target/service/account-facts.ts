import { z } from 'zod';
import { readAccountLimits } from '#broker/cluster/limits/model/account-limits.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { userInfo } from '#platform/nats/user-info.ts';
import type { AccountFacts } from '../model/account.ts';

const count = z.number().catch(0);

const Info = z.object({
  memory: count,
  storage: count,
  streams: count,
  consumers: count,
  domain: z.string().nullish().catch(null),
  api: z.object({ total: count, errors: count }).catch({ total: 0, errors: 0 }),
});

/** @throws JetlabError if the account has no JetStream, or the login is not permitted to read the account's info */
export async function accountFacts(session: AccountSession): Promise<AccountFacts> {
  const answer = await session.api.accountInfo({ request: 'the account' });
  const info = Info.parse(answer);
  const user = await userInfo(session.pick('the user'));
  const { limits, tiers } = readAccountLimits(answer);
  return {
    user: user?.user ?? null,
    account: user?.account ?? null,
    domain: info.domain ?? null,
    memory: { used: info.memory, most: limits.max_memory ?? null },
    storage: { used: info.storage, most: limits.max_storage ?? null },
    streams: { used: info.streams, most: limits.max_streams ?? null },
    consumers: { used: info.consumers, most: limits.max_consumers ?? null },
    limits,
    tiers,
    requests: info.api,
  };
}
