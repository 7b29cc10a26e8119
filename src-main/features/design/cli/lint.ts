import { dirname } from 'node:path';
import { InvalidArgumentError, type Command } from 'commander';
import { assistantGuard } from '#cli/assistant-guard.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { OutputFile } from '#cli/output-file.ts';
import type { Design } from '../model/document.ts';
import { applyChange } from '../model/edit/change.ts';
import type { HouseRules } from '../model/house/house-rules.ts';
import { applyHouseRules } from '../model/lint/house-lint.ts';
import { lintDesign } from '../model/lint/lint-session.ts';
import { safeFixes } from '../model/lint/safe-fixes.ts';
import { findRulesFile, readRulesFile } from '../service/house-rules/find-rules.ts';
import { readDesignFile, writeDesignFile } from './design-file.ts';
import { lintData, violationLines } from './format/lint.ts';
import { readLabLimits } from './lab-limits.ts';
import { githubLines, sarifReport, type LintedFile } from './lint-reports.ts';

const FORMATS = ['github', 'sarif'] as const;
type Format = (typeof FORMATS)[number];

interface Linted extends LintedFile {
  /** Why the house rules were not checked. */
  rulesNotRead: string | undefined;
}

interface LintOptions {
  strict?: boolean;
  /** The path of the house rules file; `false` with --no-rules. */
  rules?: string | false;
  /** Whether to check the design against the lab's limits; `false` with --no-limits. */
  limits: boolean;
  fix?: boolean;
  as?: Format;
  out?: string;
}

const REPORTS = {
  sarif: {
    name: 'a report of Jetlab in SARIF',
    own: /^\{\s*"\$schema":[^,]*sarif[^]*"driver":\s*\{\s*"name":\s*"Jetlab"/,
  },
  github: { name: 'a list of annotations', own: /^(?:\n$|::(?:error|warning|notice) file=.*,col=\d+,title=)/ },
};

/** Adds the command `jetlab design lint`. */
export function addLintCommand(design: Command, cli: () => Cli): void {
  design
    .command('lint <files...>')
    .description('check designs, also against the rules of your team; exit code 10 if there are errors')
    .option('--strict', 'treat warnings as errors')
    .option(
      '--rules <file>',
      'the rules of your team (default: jetlab.rules.yaml in the folder of the design or above)',
    )
    .option('--no-rules', 'check without the rules of your team')
    .option('--no-limits', 'check without the limits of jetlab.yaml or of the lab')
    .option('--fix', 'apply safe fixes and the rules of your team, and write the files')
    .option('--as <format>', `print annotations of GitHub Actions, or a report in SARIF: ${FORMATS.join(', ')}`, format)
    .option('--out <file>', 'the file to write the report to (default: standard output)')
    .action((files: string[], options: LintOptions) => {
      const out = options.as && OutputFile.optional(options.out, REPORTS[options.as]);
      const linted = files.map((file) => lintFile(cli(), file, options));
      print(cli(), linted, options.as, out, design.parent?.version() ?? '');
      const severities = new Set(
        linted.flatMap(({ parsed, violations }) => [...parsed.problems, ...violations].map((item) => item.severity)),
      );
      if (severities.has('error') || (options.strict === true && severities.has('warning')))
        process.exitCode = EXIT.fail;
    });
}

/** @throws JetlabError if the design or the rules cannot be read */
function lintFile(cli: Cli, file: string, { rules: given, limits, fix }: LintOptions): Linted {
  const parsed = readDesignFile(file);
  const path = given === false ? null : (given ?? findRulesFile(file === '-' ? '.' : dirname(file)));
  const isRefused = path !== null && cli.actor === 'assistant' && !assistantGuard(cli).allows(path);
  const rules = path === null || isRefused ? null : readRulesFile(path);
  if (fix === true) {
    const corrected = applyFixes(parsed.design, rules);
    if (corrected !== parsed.design) {
      writeDesignFile(file, parsed, corrected);
      return lintFile(cli, file, given === undefined ? { limits } : { limits, rules: given });
    }
  }
  const rulesNotRead = isRefused ? `${path} is outside the folder of the project.` : undefined;
  return {
    file,
    parsed,
    violations: lintDesign(parsed.design, rules, limits ? readLabLimits(cli) : null),
    rulesNotRead,
  };
}

function applyFixes(design: Design, rules: HouseRules | null): Design {
  const named = rules === null ? design : changed(design, applyHouseRules(design, rules));
  return changed(named, safeFixes(named, lintDesign(named, rules)));
}

function changed(design: Design, change: Parameters<typeof applyChange>[1]): Design {
  return change.steps.length === 0 ? design : applyChange(design, change).design;
}

function print(
  cli: Cli,
  linted: readonly Linted[],
  as: LintOptions['as'],
  out: OutputFile | undefined,
  version: string,
): void {
  if (as !== undefined) {
    const text =
      as === 'sarif' ? JSON.stringify(sarifReport(linted, version), null, 2) : githubLines(linted).join('\n');
    if (out !== undefined) out.write(`${text}\n`);
    else if (text !== '') cli.out.data(`${text}\n`);
    return;
  }
  const data = linted.map(({ file, parsed, violations, rulesNotRead }) => ({
    file,
    ...lintData(parsed, violations),
    rulesNotRead,
  }));
  // For a single file, scripts expect an object and not an array.
  cli.out.answer(data.length === 1 ? data[0] : data, (style) =>
    linted.flatMap(({ file, parsed, violations }) => violationLines(file, parsed, violations, style)),
  );
}

function format(text: string): Format {
  const found = FORMATS.find((format) => format === text);
  if (found === undefined) throw new InvalidArgumentError(`Choose one of these formats: ${FORMATS.join(', ')}.`);
  return found;
}
