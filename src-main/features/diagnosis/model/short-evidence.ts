import type { Figure } from '#domain/check-result.ts';
import type { Verdict } from './finding.ts';

const COUNTERS = new Set(['num_pending', 'num_ack_pending', 'num_redelivered', 'delivered', 'delivered.last_active']);

/**
 * Returns a finding's evidence for display. Omits the consumer's counters if the verdict has a balance, which already
 * shows them.
 */
export function shortEvidence(evidence: readonly Figure[], { balance }: Pick<Verdict, 'balance'>): Figure[] {
  return evidence.filter(({ label }) => balance.length === 0 || !COUNTERS.has(label));
}
