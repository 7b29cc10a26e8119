import { requireAllowed } from '#broker/cluster/lab/model/node-operations.ts';
import type { NodeName, WipePreview } from '#broker/cluster/lab/model/node.ts';
import type { SeenStream } from '#features/stream/service/seen-streams.ts';
import type { LabService } from './lab-service.ts';
import { measureFolder, removeFolder } from './storage.ts';

/** Returns what a wipe of the node would lose, and which of its data other nodes also have. */
export async function previewWipe(lab: LabService, node: NodeName, seen: readonly SeenStream[]): Promise<WipePreview> {
  const { bytes, files } = await measureFolder(lab.storage.storeDir(node));
  const streams = seen
    .filter((stream) => stream.replicas.includes(node))
    .map((stream) => ({
      name: stream.name,
      messages: stream.messages,
      bytes: stream.bytes,
      keptBy: stream.replicas.filter((replica) => replica !== node).toSorted(),
    }));
  return { node, bytes, files, streams };
}

/**
 * Deletes all stored data of the node, and returns what was lost. Throws unless the node is stopped, or has crashed and
 * is not about to restart.
 */
export async function wipe(lab: LabService, node: NodeName, seen: readonly SeenStream[]): Promise<WipePreview> {
  requireAllowed(node, 'wipe', lab.status.state(node));
  const lost = await previewWipe(lab, node, seen);
  const run = lab.runOrNull;
  if (run === null) await removeFolder(lab.storage.storeDir(node));
  else await run.cluster.wipeNode(node);
  return lost;
}
