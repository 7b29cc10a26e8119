import { formatStreamCounts } from '#features/stream/model/stream-counts.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';

const DESTROYS_FILES = /\bstorage\.(?:wipe|damage|roll-back)\b/;

/**
 * Names the streams on disk that can lose their messages to the faults of an experiment; `null` if there are none.
 *
 * @param text the experiment's YAML
 * @param written the streams that get messages during the run, and so count even if they are empty now
 */
export function describeFileLoss(
  text: string,
  streams: readonly StreamSummary[],
  written: readonly string[],
): string | null {
  const single = streams.filter(
    ({ name, storage, num_replicas, messages }) =>
      storage === 'file' && num_replicas === 1 && (messages > 0 || written.includes(name)),
  );
  if (!DESTROYS_FILES.test(text) || single.length === 0) return null;
  return `The experiment can destroy the files of the only replica of ${formatStreamCounts(single)}.`;
}
