import { InvalidArgumentError, type Command } from 'commander';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { PLAIN } from '#cli/format/style.ts';
import { withLab } from '#cli/lab.ts';
import type { Design } from '../model/document.ts';
import { environmentOn, inEnvironment } from '../model/environment.ts';
import { differencesOfExport } from '../model/export/differences.ts';
import { EXPORTS, type ExportFormat } from '../model/export/index.ts';
import { lintDesign } from '../model/lint/lint-session.ts';
import { printDesign } from '../model/text/print.ts';
import { requireComplete } from '../model/text/require-complete.ts';
import { addAdviseCommand } from './advise.ts';
import { addCheckTrafficCommand } from './check-traffic.ts';
import { confirmOption, requireConfirmed } from './confirm-steps.ts';
import { assetsText, readAndWarn } from './design-file.ts';
import { addDiscoverCommand } from './discover.ts';
import { addEnvironmentsCommand } from './environments.ts';
import { differenceLines, keptLines, lintData, reportLines, violationLines } from './format/design.ts';
import { addDesignHistoryCommands } from './history.ts';
import { addImportCommand } from './import.ts';
import { addIsolationCommand } from './isolation.ts';
import { addLintCommand } from './lint.ts';
import { addPartitionCommand } from './partition.ts';
import { addPlayCommand } from './play.ts';
import { protectInputs, putText } from './put-text.ts';
import { addRenameCommand } from './rename.ts';
import { addReviewCommand } from './review.ts';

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

export function designCommand(design: Command, cli: () => Cli): void {
  addLintCommand(design, cli);
  addAdviseCommand(design, cli);
  addIsolationCommand(design, cli);
  addPartitionCommand(design, cli);
  addPlayCommand(design, cli);
  addCheckTrafficCommand(design, cli);
  addReviewCommand(design, cli);

  design
    .command('diff <file>')
    .description('compare a design with the running lab; exit code 10 if they differ')
    .option(...ENVIRONMENT)
    .action((file: string, options: { environment?: string }) =>
      withLab(cli(), async (lab) => {
        const parsed = readAndWarn(cli(), file);
        const text = assetsText(file, parsed);
        const environment = environmentFor(cli(), parsed.design, options.environment);
        const compared = await lab.host.call('design.compare', { design: { text }, environment });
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
        requireConfirmed((await lab.host.call('design.compare', input)).steps, options.confirm);
        const report = await lab.host.call('design.apply', input);
        cli().out.answer(report, (style) => reportLines(report, style));
        if (report.outcome !== 'applied' && report.outcome !== 'nothing-to-do') process.exitCode = EXIT.refused;
        else {
          const kept = await lab.host.call('design.compare', { design: { text }, environment });
          for (const line of keptLines(kept, { file, site: cli().site }, PLAIN)) cli().out.remark(line);
        }
      }),
    );

  design
    .command('export <file>')
    .description(`export a design as ${Object.keys(EXPORTS).join(', ')} or design`)
    .requiredOption('--as <format>', 'the format', format)
    .option('--out <file>', 'the file to write (default: standard output)')
    .option('--environment <name>', 'use the values of this environment (default: the common ones)')
    .action((file: string, options: { as: ExportFormat | 'design'; out?: string; environment?: string }) => {
      if (options.as !== 'design') protectInputs(options.out, [file]);
      const { design: whole, problems } = readAndWarn(cli(), file);
      const planned = options.environment === undefined ? whole : inEnvironment(whole, options.environment);
      // If some values of the design could not be read, refuse every format except `design`.
      if (options.as !== 'design') requireComplete(file, problems, 'whole');
      const text = options.as === 'design' ? printDesign(planned) : EXPORTS[options.as].text(planned);
      putText(cli(), text, options.out, { format: options.as });
      if (options.as !== 'design') for (const said of differencesOfExport(planned, options.as)) cli().out.remark(said);
    });

  addDiscoverCommand(design, cli);
  addRenameCommand(design, cli);
  addDesignHistoryCommands(design, cli);
  addEnvironmentsCommand(design, cli);
  addImportCommand(design, cli);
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

function format(text: string): ExportFormat | 'design' {
  if (text === 'design' || Object.hasOwn(EXPORTS, text)) return text as ExportFormat | 'design';
  throw new InvalidArgumentError(`Choose one of these formats: ${Object.keys(EXPORTS).join(', ')}, design.`);
}

function collect(text: string, before: string[]): string[] {
  if (!/^(?:stream|consumer|mapping|role):./.test(text)) {
    throw new InvalidArgumentError('Write stream:NAME, consumer:STREAM/NAME, mapping:SUBJECT or role:NAME.');
  }
  return [...before, text];
}
