import { totalmem } from 'node:os';
import { formatBytes } from '#basics/text/bytes.ts';
import { clusterError } from '../model/errors.ts';

/** The memory to plan for each node. A node needs 25 MB without streams, and 40 MB after some thousand messages. */
const NODE_BYTES = 48 * 1024 ** 2;

/**
 * Refuses a lab that does not fit into the free memory. The operating system would kill one of its servers later.
 *
 * @param more how many of the lab's `nodes` are not running yet, and so need memory
 * @throws JetlabError `lab-too-large`
 */
export function requireMemory(nodes: number, more = nodes): void {
  // Use the total memory on macOS, which reports memory as used even if it can free it at once.
  const free = process.platform === 'darwin' ? totalmem() : process.availableMemory();
  if (more * NODE_BYTES <= free) return;
  const [needed, room] = [more * NODE_BYTES, free].map((bytes) => formatBytes(bytes));
  throw clusterError('lab-too-large', { nodes, needed: needed ?? '', free: room ?? '' });
}
