import { Option, type Command } from 'commander';
import { JetlabError } from '#basics/errors/errors.ts';
import { formatCountOf } from '#basics/text/count.ts';
import type { Cli } from '#cli/cli.ts';
import { followUntil } from '#cli/follow-until.ts';
import { withLab, type Lab } from '#cli/lab.ts';
import { OutputFile, type FileKind } from '#cli/output-file.ts';
import { prepareMasks } from '#features/message/cli/prepare-masks.ts';
import { describeMasked, WITH_SECRETS } from '#features/message/model/masked-secrets.ts';
import { EXPORT_FORMATS } from '../model/import-format.ts';
import type { KvExportFormat } from '../model/kv-bulk.ts';

/** Defines the command `jetlab kv export`. */
export function addKvExportCommand(kv: Command, cli: () => Cli): void {
  kv.command('export <bucket> [pattern]')
    .description('export keys and values to standard output or to a file')
    .addOption(
      new Option('--format <format>', 'the format; ndjson and json keep everything')
        .choices(EXPORT_FORMATS)
        .default('ndjson'),
    )
    .option('--history', 'all revisions and delete markers (ndjson)')
    .option('-o, --output <file>', 'write to a file')
    .option(...WITH_SECRETS)
    .action(
      (
        bucket: string,
        pattern: string | undefined,
        options: { format: KvExportFormat; history?: boolean; withSecrets?: boolean; output?: string },
      ) => {
        const file = OutputFile.optional(options.output, kindOf(options.format));
        return withLab(cli(), (lab) => exportKeys(lab, cli(), bucket, pattern ?? '>', { ...options, file }));
      },
    );
}

/** Exports as YAML or variables look like any other such file, so they get a mark. */
function kindOf(format: KvExportFormat): FileKind {
  const name = `an export of keys as ${format}`;
  if (format === 'yaml' || format === 'env') return { name, mark: `# Written by jetlab kv export --format ${format}` };
  return {
    name,
    own: /^(?:\[\]\n$|(?:\[\n)?\{"key":"[^"]*","value":".*,"operation":"\w+","revision":\d+,"created":")/s,
  };
}

async function exportKeys(
  lab: Lab,
  cli: Cli,
  bucket: string,
  pattern: string,
  options: { format: KvExportFormat; history?: boolean; withSecrets?: boolean; file: OutputFile | undefined },
): Promise<void> {
  const { file } = options;
  const parts: string[] = [];
  const write = (text: string) => (file === undefined ? void cli.out.data(text) : void parts.push(text));
  const history = options.history === true && options.format === 'ndjson';
  const query = { bucket, pattern, format: options.format, history, withSecrets: options.withSecrets === true };
  if (!query.withSecrets) await prepareMasks(cli, lab.host);
  const last = await followUntil(lab, 'kv.export', query, (part) => {
    write(part.text);
    if (part.error) throw JetlabError.fromData(part.error as never);
    return part.done;
  });
  file?.write(parts);
  for (const { key, reason } of last.leftOut) cli.out.remark(`Left out ${key}: ${reason}.`);
  const masked = describeMasked(last.masked);
  if (masked !== null) cli.out.remark(`${masked} --with-secrets keeps the values.`);
  if (file !== undefined) cli.out.remark(`Wrote ${formatCountOf(last.keys, 'record')} to ${file.path}.`);
}
