import type { Transfer } from '#features/object/model/object.ts';
import { bytes, counted } from '#renderer/ui/figures.ts';
import { length } from '#renderer/ui/times.ts';

const WORDS: Record<Transfer['kind'], string> = {
  upload: 'Upload',
  download: 'Download',
  copy: 'Copy',
  verify: 'Digest check',
  export: 'Export',
};

/** Returns a title such as "Download of maps/eu.bin". */
export function transferTitle({ kind, name, bucket }: Transfer): string {
  if (kind === 'verify') return `Digest check of ${bucket}`;
  if (kind === 'export') return `Export of ${bucket}`;
  return `${WORDS[kind]} of ${name}`;
}

/** Returns the progress from 0 to 1: 1 for a finished transfer, 0 if the size is unknown. */
export function shareOf({ state, bytes: done, totalBytes }: Transfer): number {
  if (state === 'done') return 1;
  return totalBytes ? Math.min(1, done / totalBytes) : 0;
}

/** Formats the bytes transferred so far and the total. */
export function formatProgress({ bytes: done, totalBytes, objects }: Transfer): string {
  const size = totalBytes === null ? bytes(done) : `${bytes(done)} of ${bytes(totalBytes)}`;
  return objects ? `${size}, ${objects.done} of ${counted(objects.total, 'object')}` : size;
}

/** Formats a transfer's status: the time left while it runs, otherwise a text such as "paused" or "failed". */
export function formatEnd(transfer: Transfer): string {
  const { state, bytesPerSecond, totalBytes, bytes: done, faults, resumed } = transfer;
  switch (state) {
    case 'running':
      if (transfer.waitsForQuorum) return 'waiting for quorum';
      if (bytesPerSecond > 0 && totalBytes !== null) {
        return `${length(((totalBytes - done) / bytesPerSecond) * 1_000)} left`;
      }
      return 'running';
    case 'paused':
      return 'paused';
    case 'cancelled':
      return transfer.remarks.length === 0 ? 'cancelled, no data left' : 'cancelled';
    case 'failed':
      return 'failed';
    case 'done':
      if (transfer.kind === 'verify') return faults.length === 0 ? 'no errors' : `${faults.length} damaged`;
      if (faults.length > 0) return `${faults.length} skipped`;
      return resumed > 0 ? `done, resumed ${counted(resumed, 'time')}` : 'done';
  }
}
