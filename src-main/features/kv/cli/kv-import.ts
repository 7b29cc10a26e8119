import { Option, type Command } from 'commander';
import type { Cli } from '#cli/cli.ts';
import { requireLossConfirmed, lossOption } from '#cli/confirm-loss.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { withLab, type Lab } from '#cli/lab.ts';
import { readTextFile } from '#cli/text-file.ts';
import { jobOver } from '../contract/job-over.ts';
import { uploadText } from '../contract/upload.ts';
import { kvError } from '../model/errors.ts';
import { IMPORT_FORMATS, importFormatOf, importLimit, requireImportSize } from '../model/import-format.ts';
import type { KvExisting, KvImportFormat } from '../model/kv-bulk.ts';
import { jobLines, nameLines, planLines } from './format.ts';

const EXISTING: KvExisting[] = ['overwrite', 'keep', 'fail'];

interface ImportOptions {
  format?: KvImportFormat;
  existing: KvExisting;
  prefix: string;
  replaceNames?: boolean;
  profile?: string;
  dryRun?: boolean;
  strict?: boolean;
  confirm?: string;
}

/** Defines the command `jetlab kv import`. */
export function addKvImportCommand(kv: Command, cli: () => Cli): void {
  kv.command('import <bucket> <file>')
    .description('import keys from a file; - means standard input')
    .addOption(
      new Option('--format <format>', 'the format of the file (default: from its name and text)').choices(
        IMPORT_FORMATS,
      ),
    )
    .addOption(
      new Option('--existing <what>', 'what to do with keys that already exist').choices(EXISTING).default('overwrite'),
    )
    .option('--prefix <text>', 'text to add before each key', '')
    .option('--replace-names', 'use a similar valid key for each name that a key cannot have')
    .option('--profile <name>', 'the profile to import from a Spring file with several; default for none')
    .option('--dry-run', 'show the keys and values, but write nothing')
    .option('--strict', 'end with 10 if Jetlab has a remark on how it read the file')
    .option(...lossOption('bucket'))
    .action((bucket: string, file: string, options: ImportOptions) =>
      withLab(cli(), (lab) => importFile(lab, cli(), bucket, file, options)),
    );
}

async function importFile(lab: Lab, cli: Cli, bucket: string, file: string, options: ImportOptions): Promise<void> {
  const text = readTextFile(file, importLimit(file, options.format));
  const format = options.format ?? importFormatOf(file, text);
  if (format === null) throw kvError('format-unknown', { name: file, formats: [...IMPORT_FORMATS] });
  requireImportSize(format, text.length);
  const upload = await uploadText(lab.host, text);
  const { existing, prefix, profile } = options;
  const oddNames = options.replaceNames ? 'replace' : 'refuse';
  const plan = await lab.host.call('kv.planImport', { upload, bucket, format, existing, prefix, profile, oddNames });
  if (options.strict && plan.remarks.length > 0) process.exitCode = EXIT.fail;
  if (options.dryRun) {
    await lab.host.call('kv.uploadForget', { upload });
    cli.out.answer(plan, (style) => planLines(plan, style));
    if (plan.counts.refused > 0) process.exitCode = EXIT.refused;
    return;
  }
  for (const remark of plan.remarks) cli.out.remark(remark);
  if (plan.loss !== undefined) requireLossConfirmed(cli, { name: bucket, effect: plan.loss }, options.confirm);
  const { job } = await lab.host.call('kv.import', { upload });
  const done = await Promise.race([jobOver(lab.host, job), lab.lost]);
  cli.out.answer({ ...done, remarks: plan.remarks }, (style) => [...jobLines(done, style), ...nameLines(plan)]);
  if (done.stored + done.skipped < done.total) process.exitCode = EXIT.refused;
}
