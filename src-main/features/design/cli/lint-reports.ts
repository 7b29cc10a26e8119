import { relative, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { LINT_RULES } from '../model/lint/catalogue.ts';
import type { Violation } from '../model/lint/violation.ts';
import type { ReadDesign } from './design-file.ts';
import { positionOf } from './format/lint.ts';

/** A linted file. */
export interface LintedFile {
  file: string;
  parsed: ReadDesign;
  violations: readonly Violation[];
}

interface Result {
  rule: string;
  severity: 'error' | 'warning' | 'note';
  text: string;
  line: number;
  column: number;
}

/** The rule id to report for errors in reading a design's text, because no lint rule covers such errors. */
const TEXT = 'text';

function resultsOf({ parsed, violations }: LintedFile): Result[] {
  return [
    ...parsed.problems.map(({ line, column, severity, text }) => ({
      rule: TEXT,
      severity,
      text: `${text}.`,
      line,
      column,
    })),
    ...violations.map((violation) => ({
      ...positionOf(parsed, violation),
      rule: violation.rule,
      severity: violation.severity,
      text: violation.text,
    })),
  ];
}

/** Formats the lint results as annotations of GitHub Actions: `::error file=…,line=…::text`. */
export function githubLines(files: readonly LintedFile[]): string[] {
  const word = { error: 'error', warning: 'warning', note: 'notice' };
  return files.flatMap((linted) =>
    resultsOf(linted).map(({ rule, severity, text, line, column }) => {
      const properties = { file: fromHere(linted.file), line, col: column, title: rule };
      const written = Object.entries(properties).map(([key, value]) => `${key}=${escapedProperty(String(value))}`);
      return `::${word[severity]} ${written.join(',')}::${escaped(text)}`;
    }),
  );
}

function escaped(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}

function escapedProperty(text: string): string {
  return escaped(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}

/** A report in SARIF 2.1.0, which code scanning services read. */
export function sarifReport(files: readonly LintedFile[], version: string): object {
  const results = files.flatMap((linted) => resultsOf(linted).map((result) => ({ ...result, file: linted.file })));
  const ids = [...new Set(results.map((result) => result.rule))];
  return {
    $schema: 'https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: { driver: { name: 'Jetlab', version, rules: ids.map(ruleOf) } },
        columnKind: 'utf16CodeUnits',
        results: results.map(({ rule, severity, text, file, line, column }) => ({
          ruleId: rule,
          ruleIndex: ids.indexOf(rule),
          level: severity,
          message: { text },
          locations: [
            {
              physicalLocation: {
                artifactLocation: locationOf(file),
                region: { startLine: line, startColumn: column },
              },
            },
          ],
        })),
      },
    ],
  };
}

function ruleOf(id: string): object {
  const rule = Object.hasOwn(LINT_RULES, id) ? LINT_RULES[id as keyof typeof LINT_RULES] : null;
  const { title, why, severity } = rule ?? {
    title: 'Text of the design',
    why: 'Jetlab cannot read a part of the file as it is written.',
    severity: 'error',
  };
  return {
    id,
    shortDescription: { text: title },
    fullDescription: { text: why },
    help: { text: why },
    defaultConfiguration: { level: severity },
  };
}

/**
 * The file's location, relative to the current folder. Code scanning services expect the command to run in the root of
 * the repository.
 */
function locationOf(file: string): object {
  const path = fromHere(file);
  if (path.startsWith('../') || /^(?:\/|[A-Za-z]:)/.test(path)) return { uri: pathToFileURL(resolve(file)).href };
  return { uri: path.split('/').map(encodeURIComponent).join('/'), uriBaseId: '%SRCROOT%' };
}

function fromHere(file: string): string {
  return relative(process.cwd(), resolve(file)).split(sep).join('/');
}
