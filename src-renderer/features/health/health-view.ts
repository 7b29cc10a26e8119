import { nameOfAsset, type Asset } from '#features/diagnosis/model/asset.ts';
import type { HealthFinding, HealthReport } from '#features/health/model/report.ts';
import { snoozeOf, type Snooze } from '#features/health/model/snooze.ts';
import { counted } from '#renderer/ui/figures.ts';
import type { IconName } from '#renderer/ui/Icon.tsx';

type Severity = HealthFinding['severity'];

/** How a severity looks everywhere: colour, icon and word. */
export const SEVERITIES: Record<Severity, { tone: 'down' | 'late' | 'plain'; icon: IconName; word: string }> = {
  critical: { tone: 'down', icon: 'error', word: 'Critical' },
  warning: { tone: 'late', icon: 'warn', word: 'Warning' },
  info: { tone: 'plain', icon: 'info', word: 'Good to know' },
};

/** Divides findings into those that the user wants to see and the snoozed ones. */
export function splitBySnooze(
  report: HealthReport,
  snoozes: readonly Snooze[],
  now: number,
): { active: HealthFinding[]; snoozed: Snooze[] } {
  return {
    active: report.findings.filter((finding) => snoozeOf(finding, snoozes, now) === undefined),
    snoozed: snoozes.filter((snooze) => snooze.until === null || snooze.until > now),
  };
}

/** Findings of the same check and severity. */
export interface FindingGroup {
  key: string;
  title: string;
  severity: Severity;
  findings: HealthFinding[];
}

/** Groups the findings by check and severity, keeping the report's order, which is worst first. */
export function groupByCheck(findings: readonly HealthFinding[], checks: HealthReport['checks']): FindingGroup[] {
  const titles = new Map(checks.map(({ code, title }) => [code, title]));
  const groups = new Map<string, FindingGroup>();
  for (const finding of findings) {
    const { code, severity } = finding;
    const key = `${severity} ${code}`;
    const group = groups.get(key) ?? { key, title: titles.get(code) ?? code, severity, findings: [] };
    group.findings.push(finding);
    groups.set(key, group);
  }
  return [...groups.values()];
}

/** Matches a character that can be part of an asset's name. */
const IN_NAME = /[\w-]/;

/**
 * Splits the text of a finding's cause into the parts before, at and after the asset's name; `null` if it does not
 * contain the name.
 */
export function splitCause(cause: string, about: Asset): [before: string, name: string, after: string] | null {
  const names = about.kind === 'consumer' ? [nameOfAsset(about), about.consumer] : [nameOfAsset(about)];
  for (const name of names) {
    const at = cause.indexOf(name);
    const after = cause.slice(at + name.length);
    if (at >= 0 && !IN_NAME.test(cause.charAt(at - 1)) && !IN_NAME.test(after.charAt(0)))
      return [cause.slice(0, at), name, after];
  }
  return null;
}

/** Counts the findings by severity, in words: "2 critical findings, 1 warning". */
export function describeCount(findings: readonly HealthFinding[]): string {
  const of = (severity: Severity) => findings.filter((finding) => finding.severity === severity).length;
  const [critical, warnings, infos] = [of('critical'), of('warning'), of('info')];
  return [
    critical > 0 && `${counted(critical, 'critical finding')}`,
    warnings > 0 && counted(warnings, 'warning'),
    infos > 0 && counted(infos, 'remark'),
  ]
    .filter(Boolean)
    .join(', ');
}

const marks = new WeakMap<HealthReport, Map<string, HealthFinding[]>>();

/**
 * Returns the findings about one node, stream or consumer, worst first, for the health mark beside its name. Leaves out
 * findings of severity `info`, and findings about other accounts (those with `account` set).
 */
export function findingsAbout(report: HealthReport, about: Asset): readonly HealthFinding[] {
  const known = marks.get(report) ?? new Map<string, HealthFinding[]>();
  if (!marks.has(report)) {
    marks.set(report, known);
    for (const finding of report.findings) {
      if (finding.severity === 'info' || finding.account !== undefined) continue;
      const key = markKey(finding.about);
      known.set(key, [...(known.get(key) ?? []), finding]);
    }
  }
  return known.get(markKey(about)) ?? [];
}

const markKey = (about: Asset) => `${about.kind} ${nameOfAsset(about)}`;
