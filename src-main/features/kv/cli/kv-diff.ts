import { InvalidArgumentError, type Command } from 'commander';
import { formatCountOf } from '#basics/text/count.ts';
import type { Cli } from '#cli/cli.ts';
import { confirmDeletion, requireLossConfirmed, lossOption } from '#cli/confirm-loss.ts';
import { EXIT } from '#cli/exit-codes.ts';
import type { Style } from '#cli/format/style.ts';
import { withLab, type Lab } from '#cli/lab.ts';
import { chosenConnection, openRegistry } from '#cli/local-connections.ts';
import { readTextFile } from '#cli/text-file.ts';
import type { InputOf } from '#features/contracts.ts';
import { jobOver } from '../contract/job-over.ts';
import { uploadText } from '../contract/upload.ts';
import { kvError } from '../model/errors.ts';
import { IMPORT_FORMATS, importFormatOf, importLimit, requireImportSize } from '../model/import-format.ts';
import type { KvComparison, KvTaken } from '../model/kv-compare.ts';
import { describeTakeLoss } from '../model/take-loss.ts';
import { jobLines } from './format.ts';

interface DiffOptions {
  bucket?: string;
  of?: string;
  pattern: string;
  take: Exclude<KvTaken, 'all'>;
  takeAll?: boolean;
  confirm?: string;
}

export function addKvDiffCommand(kv: Command, cli: () => Cli): void {
  const diff = kv
    .command('diff <bucket> [file]')
    .description('compare a bucket with a file or another bucket; exit code 10 if they differ')
    .option('--bucket <name>', 'the other bucket')
    .option('--of <connection>', 'the servers of the other bucket: lab, or a connection (default: the same servers)')
    .option('--pattern <pattern>', 'only these keys, such as "app.>"', '>')
    .option(
      '--take <key>',
      'take the value of the other side, or with KEY#/field only this field of a JSON document; can be repeated',
      collect,
      [],
    )
    .option('--take-all', 'take every difference; keys that are only in BUCKET are deleted')
    .option(...lossOption('bucket'))
    .action(async (bucket: string, file: string | undefined, options: DiffOptions) => {
      if ((file === undefined) === (options.bucket === undefined)) {
        return diff.error('error: name one file, or another bucket with --bucket');
      }
      await withLab(cli(), async (lab) => {
        const other = file === undefined ? await otherBucket(cli(), options) : await otherFile(lab, file);
        const found = await lab.host.call('kv.compare', { bucket, pattern: options.pattern, other });
        for (const remark of found.remarks) cli().out.remark(remark);
        const take: KvTaken = options.takeAll === true ? 'all' : options.take;
        if (take !== 'all' && take.length === 0) {
          cli().out.answer(found, (style) => comparisonLines(found, style));
          if (found.differences.length > 0) process.exitCode = EXIT.fail;
          return;
        }
        const effect = describeTakeLoss(bucket, found, take);
        // Only --take names the keys that it deletes.
        if (effect !== null && take === 'all') requireLossConfirmed(cli(), { name: bucket, effect }, options.confirm);
        else if (effect !== null) await confirmDeletion(cli(), { name: bucket, effect }, options.confirm);
        const { job } = await lab.host.call('kv.take', { comparison: found.comparison, take });
        const done = await Promise.race([jobOver(lab.host, job), lab.lost]);
        cli().out.answer(done, (style) => jobLines(done, style));
        if (done.stored + done.skipped < done.total) process.exitCode = EXIT.refused;
      });
    });
}

type Other = InputOf<'kv.compare'>['other'];

async function otherBucket(cli: Cli, { bucket = '', of }: DiffOptions): Promise<Other> {
  if (of === undefined) return { bucket };
  if (of === 'lab') return { bucket, site: null };
  return { bucket, site: chosenConnection(cli, (await openRegistry(cli)).list.value, of).id };
}

async function otherFile(lab: Lab, file: string): Promise<Other> {
  const text = readTextFile(file, importLimit(file));
  const format = importFormatOf(file, text);
  if (format === null) throw kvError('format-unknown', { name: file, formats: [...IMPORT_FORMATS] });
  requireImportSize(format, text.length);
  return { upload: await uploadText(lab.host, text), format };
}

function comparisonLines({ differences, counts }: KvComparison, style: Style): string[] {
  const lines = differences.flatMap(({ key, state, here, there, fields }) => {
    if (state === 'only-here') return [`${style.bad('-')} ${key} is only here`];
    if (state === 'only-there') return [`${style.good('+')} ${key}: ${shown(there)}`];
    const changes = fields.map(
      (field) => `    ${field.path}: ${field.here ?? 'nothing'} -> ${field.there ?? 'nothing'}`,
    );
    return [`${style.late('~')} ${key}`, ...(changes.length > 0 ? changes : [`    ${shown(here)} -> ${shown(there)}`])];
  });
  const all = counts.differs + counts.onlyHere + counts.onlyThere;
  return [...lines, `${formatCountOf(all, 'difference')}, ${formatCountOf(counts.same, 'key')} the same.`];
}

function shown(value: string | null): string {
  return value === null ? 'bytes that are not text' : value.replaceAll('\n', ' ').slice(0, 80);
}

function collect(text: string, before: Exclude<KvTaken, 'all'>): Exclude<KvTaken, 'all'> {
  const [key = '', field, ...more] = text.split('#');
  if (key === '' || more.length > 0 || field === '') throw new InvalidArgumentError('Write KEY or KEY#/field.');
  if (field === undefined) return [...before, { key }];
  const others = before.filter((item) => item.key !== key);
  const fields = before.find((item) => item.key === key)?.fields ?? [];
  return [...others, { key, fields: [...fields, field] }];
}
