import { once } from 'node:events';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { waitFor, type Lab } from '#cli/lab.ts';
import { messageError } from '../model/errors.ts';
import { describeMasked } from '../model/masked-secrets.ts';
import { JOB, type Range } from './message-range.ts';
import { prepareMasks } from './prepare-masks.ts';

const EXPORT_PIECE_BYTES = 600_000;

export async function exportRange(
  lab: Lab,
  cli: Cli,
  { stream, filter, from, to }: Range,
  format: 'ndjson' | 'csv',
  withSecrets: boolean,
): Promise<void> {
  if (from > to) return;
  const { out } = cli;
  if (!withSecrets) await prepareMasks(cli, lab.host);
  const interrupted = cli.interrupt.requested();
  const { id, file } = await lab.host.call('transfer.export', {
    stream,
    format,
    subject: filter,
    from,
    to,
    withSecrets,
  });
  let isInterrupted = false;
  // The export runs in the host, and would go on without this command.
  void interrupted.then(() => {
    isInterrupted = true;
    return lab.host.call('transfer.cancel', { id }).catch(() => undefined);
  });
  try {
    const isOver = (jobs: readonly { id: string; at: string }[]) =>
      jobs.some((job) => job.id === id && job.at !== 'running');
    const job = (await waitFor(lab, 'transfer.jobs', null, isOver, { ...JOB, what: 'The export' })).find(
      (own) => own.id === id,
    );
    if (job?.error) throw JetlabError.fromData(job.error as ErrorData);
    if (job?.at !== 'done') throw messageError('export-cancelled', { stream });
    for (let offset = 0, size = 1; offset < size; offset += EXPORT_PIECE_BYTES) {
      if (isInterrupted) throw messageError('export-cancelled', { stream });
      const piece = await lab.host.call('transfer.read', { file, offset, length: EXPORT_PIECE_BYTES });
      ({ size } = piece);
      if (!out.data(Buffer.from(piece.base64, 'base64'))) await once(process.stdout, 'drain');
    }
    const masked = describeMasked(job.masked);
    if (masked !== null) out.remark(`${masked} --with-secrets keeps the values.`);
  } catch (error) {
    if (!isInterrupted) throw error;
    process.exitCode = EXIT.interrupted;
  } finally {
    await lab.host.call('transfer.removeFile', { file });
  }
}
