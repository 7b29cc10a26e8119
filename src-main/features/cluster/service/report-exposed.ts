import { outsideReadsOf } from '#broker/cluster/config/index.ts';
import { exposedListeners } from '#features/monitor/model/listeners.ts';
import type { LabRun } from './lab-run.ts';
import type { LabStatus } from './lab-status.ts';
import { notifyExposed, notifyOutsideReads } from './notice-texts.ts';

/**
 * Shows notices about what the user's configuration lines reach: the ports that they open to other machines, and the
 * variables and files that they read.
 *
 * @returns the text of the notices; `null` if there are none
 */
export async function reportExposed(run: LabRun, status: LabStatus): Promise<string | null> {
  // Ask the nodes only if the user has added lines, because Jetlab's own configuration listens only on loopback.
  const nodes = run.cluster.additions === '' ? [] : status.allNodes;
  const answers = await Promise.all(
    nodes.map(async (node) =>
      run
        .monitorOf(node)
        ?.varz()
        .catch(() => null),
    ),
  );
  const exposed = answers.flatMap((varz) => (varz ? exposedListeners(varz) : []));
  const notices = [
    notifyExposed(status.notices, exposed, run.cluster.access.mode === 'open'),
    notifyOutsideReads(status.notices, outsideReadsOf(run.cluster.additions)),
  ];
  status.publish();
  return notices.filter((text) => text !== null).join(' ') || null;
}
