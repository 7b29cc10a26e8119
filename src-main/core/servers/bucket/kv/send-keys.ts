import type { KvJob } from '#domain/kv/kv-bulk.ts';
import type { Host } from '../../../../contract/index.ts';

/** Of one call. */
export const PART_CHARACTERS = 400_000;

/** Sends a text in parts. Returns its name for the next command. */
export async function uploadText(host: Host, text: string): Promise<string> {
  const { upload } = await host.call('kv.uploadBegin', null);
  for (let at = 0; at < text.length; at += PART_CHARACTERS)
    await host.call('kv.uploadPart', { upload, text: text.slice(at, at + PART_CHARACTERS) });
  return upload;
}

/** Waits for the end of a change of many keys. */
export function jobOver(host: Host, id: string): Promise<KvJob> {
  const over = Promise.withResolvers<KvJob>();
  const stop = host.watch('kv.jobs', null, (jobs) => {
    const job = jobs.find((one) => one.id === id);
    if (job && (job.at === 'done' || job.at === 'cancelled')) over.resolve(job);
  });
  return over.promise.finally(stop);
}
