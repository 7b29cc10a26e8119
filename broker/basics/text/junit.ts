export interface JunitCase {
  name: string;
  tookMs: number;
  /** The failures, one per line. The first line is used as the message. */
  failures: readonly string[];
  errors?: readonly string[];
  /** Why the test case was skipped. */
  skipped?: string | null;
}

export interface JunitSuite {
  name: string;
  file?: string;
  at: number;
  tookMs: number;
  cases: readonly JunitCase[];
  /** Warnings, which do not fail the suite. CI servers show them as the error output of the suite. */
  warnings?: readonly string[];
}

/** Returns a JUnit XML report, which CI servers read. */
export function junitReport(name: string, suites: readonly JunitSuite[]): string {
  const all = suites.flatMap(({ cases }) => cases);
  const totals = attributes({ name, ...countsOf(all) });
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites ${totals}>\n${suites.map(suiteText).join('\n')}\n</testsuites>\n`;
}

function suiteText({ name, file, at, tookMs, cases, warnings = [] }: JunitSuite): string {
  const head = attributes({
    name,
    ...(file !== undefined && { file }),
    ...countsOf(cases),
    time: seconds(tookMs),
    timestamp: new Date(at).toISOString().slice(0, 19),
  });
  const lines = cases.map((junitCase) => caseText(junitCase, file ?? name));
  if (warnings.length > 0) lines.push(`    <system-err>${escaped(warnings.join('\n'))}</system-err>`);
  return `  <testsuite ${head}>\n${lines.join('\n')}\n  </testsuite>`;
}

function caseText({ name, tookMs, failures, errors = [], skipped = null }: JunitCase, classname: string): string {
  const head = attributes({ classname, name, time: seconds(tookMs) });
  const parts = Object.entries({ failure: failures, error: errors, skipped: skipped === null ? [] : [skipped] });
  const [tag, lines = []] = parts.find(([, { length }]) => length > 0) ?? [];
  if (tag === undefined) return `    <testcase ${head}/>`;
  const reported = `<${tag} ${attributes({ message: lines[0] ?? '' })}>${escaped(lines.join('\n'))}</${tag}>`;
  return `    <testcase ${head}>\n      ${reported}\n    </testcase>`;
}

function countsOf(cases: readonly JunitCase[]) {
  return {
    tests: cases.length,
    failures: cases.filter(({ failures }) => failures.length > 0).length,
    errors: cases.filter(({ errors = [] }) => errors.length > 0).length,
    skipped: cases.filter(({ skipped = null }) => skipped !== null).length,
  };
}

function seconds(ms: number): string {
  return (ms / 1_000).toFixed(3);
}

function attributes(values: Record<string, string | number>): string {
  return Object.entries(values)
    .map(([name, value]) => `${name}="${escaped(String(value)).replaceAll('"', '&quot;').replaceAll('\n', '&#10;')}"`)
    .join(' ');
}

/** The characters that XML 1.0 cannot represent, not even escaped. */
// eslint-disable-next-line no-control-regex
const NOT_IN_XML = /[\0-\x08\x0B\x0C\x0E-\x1F\uFFFE\uFFFF]/g;

function escaped(text: string): string {
  return text.replaceAll(NOT_IN_XML, '\uFFFD').replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
