import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { formatCountOf } from '#basics/text/count.ts';
import type { Host } from '#features/contracts.ts';
import { jobOver } from '#features/kv/contract/job-over.ts';
import { uploadText } from '#features/kv/contract/upload.ts';
import { kvError } from '#features/kv/model/errors.ts';
import { IMPORT_FORMATS, importFormatOf, importLimit } from '#features/kv/model/import-format.ts';
import { projectError } from '../../model/errors.ts';
import { readText } from '../read-file.ts';
import type { SetUpContext } from './context.ts';
import { plainChange } from './set-up-run.ts';

/**
 * Imports a bucket's initial keys from a file, at the first set-up and again after each change of the file. Only
 * missing keys are stored: an existing key keeps its value, because a program may have written it.
 */
export async function setUpKeys(context: SetUpContext, bucket: string, file: string): Promise<void> {
  const { host, project, run, access, progress, record } = context;
  const [path, stream] = [join(project.folder, file), `KV_${bucket}`];
  const isPending = progress.hasPendingKeys(bucket);
  if (!access.mayReadFile(path, [`$KV.${bucket}.key`], { isOptional: !isPending })) return;
  const source = { file, line: null };
  await run.attempt(source, async () => {
    const text = readText(path, importLimit(file));
    const fingerprint = createHash('sha256').update(text).digest('hex');
    // If no fingerprint is recorded, assume that the current file was imported: earlier versions of Jetlab imported the
    // keys without recording one.
    const stored = record.contentOf(stream) ?? fingerprint;
    const change = plainChange({ kind: 'first keys of', name: bucket, does: 'create', ...source });
    const store = async (): Promise<string> => {
      const { added, other, loss } = await importKeys(host, bucket, file, text);
      if (loss !== undefined) run.remark(`${file}: ${loss}`);
      if (other > 0)
        run.remark(
          `${formatCountOf(other, 'key')} of ${file} kept the value stored in ${bucket}. To replace values, use \`jetlab kv import\`.`,
        );
      return added === 0 ? '' : `${formatCountOf(added, 'key')} of ${bucket}`;
    };
    if ((isPending || stored !== fingerprint) && !(await run.offer(change, store))) return;
    record.setContent(stream, fingerprint);
    progress.finishKeys(bucket);
  });
}

/**
 * Imports those keys of a file that are not in the bucket yet.
 *
 * @returns `added`: the number of stored keys. `other`: the number of existing keys that were kept, although their
 * value may differ from the file's. `loss`: the import's warning about deleted values
 */
async function importKeys(host: Host, bucket: string, file: string, text: string) {
  const format = importFormatOf(file, text);
  if (format === null) throw kvError('format-unknown', { name: file, formats: [...IMPORT_FORMATS] });
  const upload = await uploadText(host, text);
  const { counts, loss } = await host.call('kv.planImport', { upload, bucket, format, existing: 'keep' });
  const { job } = await host.call('kv.import', { upload });
  const { stored, skipped, total } = await jobOver(host, job);
  const present = stored + skipped;
  if (present < total) throw projectError('set-up-keys-missing', { bucket, file, present, total });
  return { added: stored, other: counts.keep, loss };
}
