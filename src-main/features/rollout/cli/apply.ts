import { InvalidArgumentError, type Command } from 'commander';
import { millis } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { PLAIN } from '#cli/format/style.ts';
import { withLab } from '#cli/lab.ts';
import { assetsText, readAndWarn } from '#features/design/cli/design-file.ts';
import { lintData, violationLines } from '#features/design/cli/format/lint.ts';
import type { Design } from '#features/design/model/document.ts';
import { environmentOn, inEnvironment } from '#features/design/model/environment.ts';
import { lintDesign } from '#features/design/model/lint/lint-session.ts';
import { requireComplete } from '#features/design/model/text/require-complete.ts';
import { confirmOption, requireConfirmed } from './confirm-steps.ts';
import { diffPrograms } from './diff-programs.ts';
import { differenceLines, keptLines, reportLines } from './format-apply.ts';

const ENVIRONMENT = [
  '--environment <name>',
  'use the values of this environment (default: the one that names this cluster)',
] as const;

interface ApplyOptions {
  remove: string[];
  despiteErrors?: boolean;
  environment?: string;
  confirm?: string[];
}

/** Defines `jetlab design diff` and `apply`. */
export function addApplyCommands(design: Command, cli: () => Cli): void {
  design
    .command('diff <file>')
    .description('compare a design with the running lab; exit code 10 if they differ')
    .option(...ENVIRONMENT)
    .option(
      '--programs',
      'compare its services with what the programs on the lab have done; exit code 10 if they do more',
    )
    .option('--since <duration>', 'with --programs: only the calls of this last time, such as 5m', millis)
    .action((file: string, options: { environment?: string; programs?: boolean; since?: number }, command: Command) =>
      withLab(cli(), async (lab) => {
        if (options.since !== undefined && options.programs !== true) command.error('error: --since needs --programs');
        const parsed = readAndWarn(cli(), file);
        if (options.programs === true) {
          requireComplete(file, parsed.problems, 'whole');
          return diffPrograms(
            cli(),
            lab,
            inEnvironment(parsed.design, options.environment ?? environmentOn(parsed.design, null)),
            options.since,
          );
        }
        const text = assetsText(file, parsed);
        const environment = environmentFor(cli(), parsed.design, options.environment);
        const { digest: _, ...compared } = await lab.host.call('design.compare', { design: { text }, environment });
        cli().out.answer(compared, (style) =>
          differenceLines(
            compared,
            { design: inEnvironment(parsed.design, environment), file, site: cli().site },
            style,
          ),
        );
        if (compared.steps.length === 0 && !cli().out.isJson)
          cli().out.remark('Settings that the design leaves out were not compared.');
        // Exit with failure only if applying the design would change something, or if a subject mapping keeps messages
        // from reaching their stream. Items that exist only on the servers do not count, because applying would keep
        // them.
        if (compared.steps.length + compared.mappedAway.length > 0) process.exitCode = EXIT.fail;
      }),
    );

  design
    .command('apply <file>')
    .description('change the lab to match the design; if a step fails, Jetlab undoes the others')
    .option(
      '--remove <what>',
      'also delete something that is not in the design: stream:NAME, consumer:STREAM/NAME, mapping:SUBJECT, role:NAME',
      collect,
      [],
    )
    .option('--despite-errors', 'apply the design even if it has errors')
    .option(...ENVIRONMENT)
    .addOption(confirmOption())
    .action((file: string, options: ApplyOptions) =>
      withLab(cli(), async (lab) => {
        const parsed = readAndWarn(cli(), file);
        const text = assetsText(file, parsed);
        const errors = lintDesign(parsed.design).filter((violation) => violation.severity === 'error');
        if (errors.length > 0 && options.despiteErrors !== true) {
          cli().out.answer(lintData(parsed, errors), (style) => violationLines(file, parsed, errors, style));
          cli().out.remark('Nothing was applied. Correct the errors, or use --despite-errors.');
          process.exitCode = EXIT.fail;
          return;
        }
        const environment = environmentFor(cli(), parsed.design, options.environment);
        const input = { design: { text }, remove: options.remove, environment };
        const { steps, digest } = await lab.host.call('design.compare', input);
        requireConfirmed(steps, options.confirm);
        const report = await lab.host.call('design.apply', { ...input, digest });
        cli().out.answer(report, (style) => reportLines(report, style));
        if (report.outcome !== 'applied' && report.outcome !== 'nothing-to-do') process.exitCode = EXIT.refused;
        else {
          const kept = await lab.host.call('design.compare', { design: { text }, environment });
          for (const line of keptLines(kept, { file, site: cli().site }, PLAIN)) cli().out.remark(line);
        }
      }),
    );
}

/**
 * Returns the name of the design's environment to use: `wanted`, or else the environment that the design assigns to the
 * target cluster. If the design has environments and `wanted` is not given, tells the user which one was chosen.
 */
function environmentFor(cli: Cli, design: Design, wanted: string | undefined): string | null {
  const name = wanted ?? environmentOn(design, cli.context);
  if (wanted === undefined && design.environments !== undefined) {
    cli.out.remark(
      name === null
        ? 'No environment of the design names this cluster, so the common values count.'
        : `The values of the environment ${name} count.`,
    );
  }
  return name;
}

function collect(text: string, before: string[]): string[] {
  if (!/^(?:stream|consumer|mapping|role):./.test(text)) {
    throw new InvalidArgumentError('Write stream:NAME, consumer:STREAM/NAME, mapping:SUBJECT or role:NAME.');
  }
  return [...before, text];
}
