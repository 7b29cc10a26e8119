import { statfs } from 'node:fs/promises';
import { join } from 'node:path';
import type { JetlabError } from '#basics/errors/errors.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import { nodesOf } from '#broker/cluster/lab/model/lab-shape.ts';
import type { Persistence } from '#broker/cluster/lab/model/lab.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { measureFolder } from '#features/cluster/service/storage.ts';
import { RESERVED_BYTES } from '#platform/workspace/disk-space.ts';
import type { WorkspaceFiles } from '#platform/workspace/paths.ts';
import { labStateError } from '../model/errors.ts';

/** The nodes' data folders. There is one set for persistent storage and one for ephemeral storage. */
export class LabStores {
  readonly #lab: LabService;
  readonly #files: WorkspaceFiles;

  constructor(lab: LabService, files: WorkspaceFiles) {
    this.#lab = lab;
    this.#files = files;
  }

  get nodes(): readonly NodeName[] {
    return this.#lab.status.allNodes;
  }

  /** Returns the nodes of the lab that uses this kind of storage, persistent or ephemeral. */
  nodesIn(persistence: Persistence): NodeName[] {
    return nodesOf(this.#lab.shapes.of(persistence));
  }

  get persistence(): Persistence {
    return this.#lab.status.persistence;
  }

  path(node: NodeName, persistence: Persistence): string {
    const { lab, ephemeral } = this.#files;
    return persistence === 'ephemeral' ? join(ephemeral, node) : join(lab, node, 'store');
  }

  async measure(persistence: Persistence): Promise<{ bytes: number; files: number }> {
    const all = await Promise.all(this.nodesIn(persistence).map((node) => measureFolder(this.path(node, persistence))));
    return {
      bytes: all.reduce((sum, item) => sum + item.bytes, 0),
      files: all.reduce((sum, item) => sum + item.files, 0),
    };
  }
}

/** @throws JetlabError `lab-state-too-large` if the disk does not have enough space */
export async function requireDisk(folder: string, what: string, bytes: number): Promise<void> {
  const { bavail, bsize } = await statfs(folder);
  if (bytes + RESERVED_BYTES > bavail * bsize) throw tooLarge(what, bytes, bavail * bsize, 'disk');
}

export function tooLarge(what: string, needed: number, freeBytes: number, where: 'budget' | 'disk'): JetlabError {
  const [size, free] = [needed, Math.max(0, freeBytes)].map((bytes) => formatBytes(bytes));
  return labStateError('lab-state-too-large', {
    what,
    needed: size ?? '',
    room: free ?? '',
    where,
    reserve: formatBytes(RESERVED_BYTES),
  });
}
