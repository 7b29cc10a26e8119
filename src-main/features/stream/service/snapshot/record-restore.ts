import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import type { ActionListener } from '#features/event/service/with-timeline.ts';

/**
 * Runs a restore, and shows it as a job on the timeline. The job's title says "restored" only after the restore has
 * succeeded.
 */
export async function recordRestore<T>(
  listener: ActionListener,
  { stream, by }: { stream: string; by: Actor },
  restore: () => Promise<T>,
): Promise<T> {
  const end = listener.onJob({ kind: 'stream.restore', title: `Restore of ${stream}`, stream, by });
  try {
    const restored = await restore();
    end(`Stream ${stream} was restored.`, { title: `${stream} restored`, hasFailed: false });
    return restored;
  } catch (error) {
    end(toErrorData(error, 'stream.restore').message, { title: `${stream} not restored`, hasFailed: true });
    throw error;
  }
}
