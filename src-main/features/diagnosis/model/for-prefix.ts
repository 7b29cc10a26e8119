import type { Finding, Verdict } from './finding.ts';
import { advice } from './format.ts';

/** Adds to the finding of a missing leader that a wrong domain or API prefix looks the same. */
export function forPrefix(verdict: Verdict, apiPrefix: string | null): Verdict {
  if (apiPrefix === null || verdict.balance.length > 0) return verdict;
  const extended = (finding: Finding): Finding => ({
    ...finding,
    cause: `${finding.cause} A wrong prefix ${apiPrefix}, or a request that is not imported under it, gets no answer either.`,
    ways: [advice('Check the JetStream domain or the API prefix of this connection'), ...finding.ways],
  });
  return {
    ...verdict,
    findings: verdict.findings.map((finding) => (finding.code.endsWith('.no-leader') ? extended(finding) : finding)),
  };
}
