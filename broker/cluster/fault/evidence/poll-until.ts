import { pollUntil } from '#basics/node/wait/index.ts';
import type { Proof } from '../fault.ts';

/**
 * Repeats a check until it succeeds, the time is over, or the fault is cleared. Returns the result of the last check.
 */
export async function pollUntilProved(options: {
  signal: AbortSignal;
  timeoutMs: number;
  everyMs?: number;
  check(): Promise<Proof>;
}): Promise<Proof> {
  const { signal, timeoutMs, everyMs = 50 } = options;
  return pollUntil(
    () => options.check(),
    ({ state }) => state === 'proved',
    { timeoutMs, everyMs, signal },
  );
}

export function proved(evidence: string): Proof {
  return { state: 'proved', evidence };
}

export function unproved(evidence: string): Proof {
  return { state: 'unproved', evidence };
}

/**
 * Combines several proofs into one, which is proved only if all of them are. If any proof has failed, the result has
 * only the evidence of the failed proofs.
 */
export function together(verdicts: readonly Proof[]): Proof {
  const missing = verdicts.filter((verdict) => verdict.state === 'unproved');
  const reported = missing.length > 0 ? missing : verdicts;
  const evidence = reported.map((verdict) => verdict.evidence).join(' ');
  return missing.length > 0 ? unproved(evidence) : proved(evidence);
}
