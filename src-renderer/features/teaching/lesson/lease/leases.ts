import type { Call } from '#broker/observe/call/model/call.ts';

/** The time in which one program had the lock without a break. */
export interface Lease {
  holder: string;
  from: number;
  /** The last renewal. */
  renewedAt: number;
  /** When the key expires, or has expired. */
  to: number;
}

/** Joins the stored writes of a lock's key, oldest first, to leases. Each write keeps the key for `ttlMs`. */
export function leasesOf(writes: readonly Pick<Call, 'at' | 'program'>[], ttlMs: number): Lease[] {
  const leases: Lease[] = [];
  for (const { at, program } of writes) {
    const last = leases.at(-1);
    if (last?.holder === program && at <= last.to) Object.assign(last, { renewedAt: at, to: at + ttlMs });
    else {
      if (last) last.to = Math.min(last.to, at);
      leases.push({ holder: program, from: at, renewedAt: at, to: at + ttlMs });
    }
  }
  return leases;
}

const BEFORE_MS = 4_000;
const AFTER_MS = 6_000;
const SHORTEST_MS = 30_000;

/**
 * The part of the time axis to show. It follows the present until a lease has expired. From then on it begins shortly
 * before that holder's last renewal, and stops shortly after the holder has written again.
 */
export function axisOf(leases: readonly Lease[], writes: readonly Pick<Call, 'at' | 'program'>[], now: number) {
  const lost = leases.find(({ to }) => to < now);
  if (lost === undefined) {
    const from = Math.max(leases[0]?.from ?? now, now - SHORTEST_MS);
    return { from, to: from + SHORTEST_MS };
  }
  const from = lost.renewedAt - BEFORE_MS;
  const late = writes.find(({ at, program }) => program === lost.holder && at > lost.to);
  return { from, to: late ? late.at + Math.max(AFTER_MS, (late.at - from) / 5) : Math.max(now, from + SHORTEST_MS) };
}
