import { join } from 'node:path';
import { Emitter } from '#basics/emitter.ts';
import type { Persistence } from '#broker/cluster/lab/model/lab.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { STREAMS_KEY } from '#features/stream/service/store-keys.ts';
import { nodesWithStore } from '#platform/workspace/node-stores.ts';
import type { Workspace } from '#platform/workspace/workspace.ts';
import { removeFolder } from './storage.ts';
import { CURRENT_STATE_KEY } from './store-keys.ts';

/** The folders in which the nodes of the lab store their data. */
export class LabStorage {
  readonly #workspace: Workspace;
  readonly #persistence: () => Persistence;
  readonly #listeners = new Emitter();
  #keepsEphemeral = false;

  constructor(workspace: Workspace, persistence: () => Persistence) {
    this.#workspace = workspace;
    this.#persistence = persistence;
  }

  /** The `store_dir` of a node, for the current kind of storage. */
  storeDir(node: NodeName): string {
    const { lab, ephemeral } = this.#workspace.files;
    return this.#persistence() === 'ephemeral' ? join(ephemeral, node) : join(lab, node, 'store');
  }

  /** The folder with a node's configuration. */
  nodeDir(node: NodeName): string {
    return join(this.#workspace.files.lab, node);
  }

  /**
   * Registers a listener that is called when the stored data was deleted or replaced, so that caches of that data can
   * be cleared.
   */
  onReplaced(notify: () => void): void {
    this.#listeners.on(notify);
  }

  /** Notifies the listeners and clears the list of known streams. Call it after replacing stored data. */
  replaced(): void {
    this.#workspace.lab.write(STREAMS_KEY, []);
    this.#listeners.emit();
  }

  /** Deletes the data of these nodes, and of any other node that has a store. Call it only while the lab is off. */
  async removeAll(nodes: readonly NodeName[]): Promise<void> {
    const { lab, ephemeral } = this.#workspace.files;
    const stores = [...new Set([...nodes, ...nodesWithStore(lab)])].flatMap((node) => [
      join(lab, node, 'store'),
      join(lab, node, 'store.copy'),
    ]);
    await Promise.all([...stores, ephemeral].map(removeFolder));
    this.replaced();
    this.#workspace.lab.write(CURRENT_STATE_KEY, null);
  }

  /** Deletes the data of an ephemeral lab, except during `keepingEphemeral`. */
  async clearEphemeral(): Promise<void> {
    if (!this.#keepsEphemeral) await removeFolder(this.#workspace.files.ephemeral);
  }

  /** During `work`, an ephemeral lab keeps its data across stops and starts. */
  async keepingEphemeral<T>(work: () => Promise<T>): Promise<T> {
    this.#keepsEphemeral = true;
    try {
      return await work();
    } finally {
      this.#keepsEphemeral = false;
    }
  }
}
