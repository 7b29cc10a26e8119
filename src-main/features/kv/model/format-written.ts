import { formatCount } from '#basics/text/count.ts';
import type { KvJob } from './kv-bulk.ts';

/** Says what a job has written: "1 stored, 2 deleted". */
export function formatWritten({ stored, deleted = 0 }: Pick<KvJob, 'stored' | 'deleted'>): string {
  return `${formatCount(stored - deleted)} stored${deleted > 0 ? `, ${formatCount(deleted)} deleted` : ''}`;
}
