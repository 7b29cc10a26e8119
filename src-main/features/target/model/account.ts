import { z } from 'zod';
import { AccountLimits } from '#broker/cluster/limits/model/account-limits.ts';

const limit = z.number().nullable().describe('null is no limit');

/** The usage and limits of a login's account. */
export const AccountFacts = z.object({
  /** The user that the login belongs to; `null` if the servers do not report it, as before release 2.10. */
  user: z.string().nullable(),
  account: z.string().nullable(),
  /** The JetStream domain of the servers. */
  domain: z.string().nullable(),
  memory: z.object({ used: z.number(), most: limit }),
  storage: z.object({ used: z.number(), most: limit }),
  streams: z.object({ used: z.number(), most: limit }),
  /** `used` counts the consumers of all streams, but the limit applies to each stream. */
  consumers: z.object({ used: z.number(), most: limit }),
  ...AccountLimits.shape,
  /** Requests to the JetStream API since the servers started, and how many of them failed. */
  requests: z.object({ total: z.number(), errors: z.number() }),
});
export type AccountFacts = z.infer<typeof AccountFacts>;
