import { InvalidArgumentError, type Command } from 'commander';
import type { Cli } from '#cli/cli.ts';
import { OutputFile } from '#cli/output-file.ts';
import { inEnvironment } from '../model/environment.ts';
import { differencesOfExport } from '../model/export/differences.ts';
import { EXPORTS, type ExportFormat } from '../model/export/index.ts';
import { printDesign } from '../model/text/print.ts';
import { requireComplete } from '../model/text/require-complete.ts';
import { readAndWarn } from './design-file.ts';
import { exportKind } from './file-kinds.ts';
import { putText } from './put-text.ts';

/** Defines `jetlab design export`. */
export function addExportCommand(design: Command, cli: () => Cli): void {
  design
    .command('export <file>')
    .description(`export a design as ${Object.keys(EXPORTS).join(', ')} or design`)
    .requiredOption('--as <format>', 'the format', format)
    .option('--out <file>', 'the file to write (default: standard output)')
    .option('--environment <name>', 'use the values of this environment (default: the common ones)')
    .action((file: string, options: { as: ExportFormat | 'design'; out?: string; environment?: string }) => {
      const out = OutputFile.optional(options.out, exportKind(options.as));
      const { design: whole, problems } = readAndWarn(cli(), file);
      const planned = options.environment === undefined ? whole : inEnvironment(whole, options.environment);
      // If some values of the design could not be read, refuse every format except `design`.
      if (options.as !== 'design') requireComplete(file, problems, 'whole');
      const text = options.as === 'design' ? printDesign(planned) : EXPORTS[options.as].text(planned);
      putText(cli(), text, out, { format: options.as });
      if (options.as !== 'design') for (const said of differencesOfExport(planned, options.as)) cli().out.remark(said);
    });
}

function format(text: string): ExportFormat | 'design' {
  if (text === 'design' || Object.hasOwn(EXPORTS, text)) return text as ExportFormat | 'design';
  throw new InvalidArgumentError(`Choose one of these formats: ${Object.keys(EXPORTS).join(', ')}, design.`);
}
