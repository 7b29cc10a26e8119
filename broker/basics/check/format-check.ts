import type { CheckResult } from './check-result.ts';

/** Formats the result of a check as one sentence, with its figures or the reason why the check could not be made. */
export function formatCheck(check: CheckResult): string {
  if (check.result === 'not-checked') return `${check.text}: ${check.because}.`;
  const figures = check.evidence.map(({ label, value }) => `${label} ${value}`).join(', ');
  return figures === '' ? check.text : `${check.text} (${figures})`;
}
