import { formatCountOf } from '#basics/text/count.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import { remedyLines } from '#features/diagnosis/cli/format-remedy.ts';
import { nameOfAsset } from '#features/diagnosis/model/asset.ts';
import { describeChecks, describeDetail, uncheckedByReason, type ShownReport } from '../model/report.ts';

/** The maximum number of findings that are printed for one check. Further findings are only counted. */
const MAX_ROWS = 20;

/** Formats the output of `jetlab audit`: the findings, worst first, then what was checked. */
export function auditLines({ findings, checks }: ShownReport, style: Style, isVerbose: boolean): string[] {
  const severityStyles = { critical: style.bad, warning: style.late, info: style.faint };
  const { shown, hidden } = withoutRepeats(findings);
  return [
    ...(findings.length === 0
      ? ['No findings.']
      : table(
          [{ title: 'SEVERITY' }, { title: 'ABOUT' }, { title: 'CODE' }, { title: 'FINDING' }],
          shown.map(({ severity, about, code, cause }) => [
            severityStyles[severity](severity),
            nameOfAsset(about),
            code,
            cause,
          ]),
        )),
    ...hidden.map(([code, count]) => style.faint(`and ${formatCountOf(count, 'more finding')} of ${code}`)),
    ...shown.flatMap((finding) => commandLines(finding, style)),
    '',
    describeChecks(checks),
    ...uncheckedByReason(checks).flatMap(([because, unmade]) => [
      `Not checked, because ${because}:`,
      ...unmade.map(({ code, title }) => `  ${code}  ${title}`),
    ]),
    ...(isVerbose ? passedLines(checks, style) : []),
  ];
}

function passedLines(checks: ShownReport['checks'], style: Style): string[] {
  const passed = checks.filter(({ result }) => result === 'ok');
  const lines = passed.flatMap((check) => [
    `  ${check.code}  ${check.title}`,
    style.faint(`    ${describeDetail(check)}`),
  ]);
  return passed.length === 0 ? [] : ['Found nothing, by these figures:', ...lines];
}

/** Formats the first remedy of a finding, and the others that have a command. `jetlab why` and the report show all. */
function commandLines({ severity, about, code, ways }: ShownReport['findings'][number], style: Style): string[] {
  const lines = ways
    .filter(({ command, nats }, at) => at === 0 || command !== null || nats !== null)
    .flatMap(remedyLines);
  // These two are at severity `info`, but exist to offer their remedy.
  const isMinor = severity === 'info' && code !== 'JETLAB_MEMBER_GONE' && code !== 'JETLAB_PROGRAM_CALLS';
  return isMinor || lines.length === 0 ? [] : ['', style.strong(`${nameOfAsset(about)}, ${code}:`), ...lines];
}

function withoutRepeats(findings: ShownReport['findings']) {
  const counts = new Map<string, number>();
  const shown = findings.filter(({ code }) => {
    const count = (counts.get(code) ?? 0) + 1;
    counts.set(code, count);
    return count <= MAX_ROWS;
  });
  const hidden = [...counts].flatMap(([code, count]) => (count > MAX_ROWS ? [[code, count - MAX_ROWS] as const] : []));
  return { shown, hidden };
}
