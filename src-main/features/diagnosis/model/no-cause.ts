import type { Finding } from './finding.ts';

const NO_CAUSE = /^No (?:other )?cause found\. /;

/**
 * Keeps “No cause found” from standing above or against other findings. A note that says so comes last. A warning
 * keeps its place, and says first what was seen.
 */
export function withNoCauseLast(findings: readonly Finding[]): Finding[] {
  if (findings.length < 2) return [...findings];
  const isClosing = ({ cause, severity }: Finding): boolean => severity === 'info' && NO_CAUSE.test(cause);
  return findings
    .toSorted((a, b) => Number(isClosing(a)) - Number(isClosing(b)))
    .map((finding) => {
      if (!NO_CAUSE.test(finding.cause)) return finding;
      const seen = finding.cause.replace(NO_CAUSE, '');
      const cause = isClosing(finding)
        ? `No other cause found. ${seen}`
        : `${seen} Jetlab has found no cause for that.`;
      return { ...finding, cause };
    });
}
