import type { Figure } from '#domain/check-result.ts';

const COUNTERS = new Set(['num_pending', 'num_ack_pending', 'num_redelivered', 'delivered', 'delivered.last_active']);

interface Shortened {
  evidence: Figure[];
  ways: object[];
}

/**
 * Returns a verdict's findings for display, without what the reader has already seen: a consumer's counters, if the
 * balance shows them, and a remedy that an earlier finding has too.
 */
export function shortFindings<F extends Shortened>(verdict: {
  balance: readonly Figure[];
  findings: readonly F[];
}): F[] {
  const shown = new Set<string>();
  return verdict.findings.map((finding) => {
    const ways = finding.ways.filter((way) => !shown.has(JSON.stringify(way)));
    for (const way of ways) shown.add(JSON.stringify(way));
    const evidence = finding.evidence.filter(({ label }) => verdict.balance.length === 0 || !COUNTERS.has(label));
    return { ...finding, evidence, ways };
  });
}
