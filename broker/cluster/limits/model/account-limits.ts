import { z } from 'zod';
import { LIMIT_FIELDS, LIMIT_NAMES } from './limit-text.ts';
import { Limits } from './limits.ts';

/** The limits that the servers report for an account. */
export const AccountLimits = z.object({
  limits: Limits,
  /**
   * The limits of each tier, such as `R3`; empty unless the account has tiers. The server reports a tier's storage
   * limits per replica. Here they are multiplied by the tier's number of replicas, so that they cover all replicas
   * together, like the storage limits in `limits`.
   */
  tiers: z.record(z.string(), Limits),
});
export type AccountLimits = z.infer<typeof AccountLimits>;

const Reported = z.object({ limits: z.record(z.string(), z.unknown()).catch({}) });
const Info = Reported.extend({ tiers: z.record(z.string(), Reported).catch({}) });

/** Reads the limits from an answer to `$JS.API.INFO`. */
export function readAccountLimits(answer: object): AccountLimits {
  const info = Info.parse(answer);
  const tiers = Object.entries(info.tiers).map(([tier, { limits }]) => [
    tier,
    read(limits, Number(tier.slice(1)) || 1),
  ]);
  // Ignore the top-level limits of an account with tiers, because the server reports 0 for each of them.
  return { limits: tiers.length > 0 ? {} : read(info.limits, 1), tiers: Object.fromEntries(tiers) };
}

function read(reported: Record<string, unknown>, replicas: number): Limits {
  const entries = LIMIT_NAMES.flatMap((name): [string, unknown][] => {
    const value = reported[name];
    if (value === true && LIMIT_FIELDS[name].unit === 'switch') return [[name, value]];
    if (typeof value !== 'number') return [];
    // Scale `max_storage` and `max_memory` to cover all replicas. For these two, 0 is a real limit that allows no
    // storage. For the others, 0 means no limit, and the schema check below drops it.
    const isTotal = name === 'max_storage' || name === 'max_memory';
    const limit = isTotal ? value * replicas : value;
    return Limits.shape[name].safeParse(limit).success ? [[name, limit]] : [];
  });
  return Object.fromEntries(entries);
}
