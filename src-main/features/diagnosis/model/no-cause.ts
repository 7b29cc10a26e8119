import type { Finding } from './finding.ts';

const NO_CAUSE = /^No (?:other )?cause found\. /;

/**
 * Rewords and reorders a “No cause found” finding, so that it does not contradict other findings. If its severity is
 * `info`, the finding moves to the end. Otherwise it keeps its position, and its text is changed to begin with what was
 * observed.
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
