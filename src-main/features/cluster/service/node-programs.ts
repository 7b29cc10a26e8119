import type { BootStep, ServerProgram } from '#broker/cluster/lab/model/lab.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { compareVersions, resolveServerProgram, type ProvisionContext } from '#broker/cluster/provision/index.ts';
import { DEFAULT_VERSIONS, type LabVersions, type ServerVersion } from '#broker/cluster/server/model/server-version.ts';
import type { LabSetupStore } from '#platform/workspace/lab-setup.ts';
import { findPrograms } from './find-programs.ts';

/**
 * Decides which nats-server binary each node runs: the version that the user chose for it, or a temporary override by
 * an experiment or a lesson. Overrides end when the lab stops.
 */
export class NodePrograms {
  readonly #where: Omit<ProvisionContext, 'onProgress'>;
  readonly #store: LabSetupStore;
  readonly #found = new Map<ServerVersion, ServerProgram>();
  readonly #lent = new Map<NodeName, ServerVersion>();

  constructor(where: Omit<ProvisionContext, 'onProgress'>, store: LabSetupStore) {
    this.#where = where;
    this.#store = store;
  }

  get chosen(): LabVersions {
    return this.#store.read('versions') ?? DEFAULT_VERSIONS;
  }

  wanted(node: NodeName): ServerVersion {
    const { all, nodes } = this.chosen;
    return this.#lent.get(node) ?? nodes[node] ?? all;
  }

  /**
   * Stores the version that the user chose for a node.
   *
   * @param node `null` for all nodes, including those that are added later
   */
  choose(node: NodeName | null, version: ServerVersion): void {
    const { all, nodes } = this.chosen;
    this.#store.write(
      'versions',
      node === null ? { all: version, nodes: {} } : { all, nodes: { ...nodes, [node]: version } },
    );
    if (node === null) this.#lent.clear();
    else this.#lent.delete(node);
  }

  /** Makes the new node `node` run the same nats-server version as the node `from`. */
  inherit(node: NodeName, from: NodeName): void {
    const [chosen, lent] = [this.chosen.nodes[from], this.#lent.get(from)];
    if (chosen !== undefined) this.choose(node, chosen);
    if (lent !== undefined) this.lend([node], lent);
  }

  lend(nodes: readonly NodeName[], version: ServerVersion): void {
    for (const node of nodes) this.#lent.set(node, version);
  }

  /** Removes the temporary version overrides, and returns the nodes that had one. */
  takeBack(): NodeName[] {
    const nodes = [...this.#lent.keys()];
    this.#lent.clear();
    return nodes;
  }

  /**
   * Returns the nats-server binary for the node's next start. `findAll` or `find` must have located that binary before.
   */
  of(node: NodeName): ServerProgram {
    const wanted = this.wanted(node);
    const program = this.#found.get(wanted);
    if (program === undefined) throw new Error(`nobody has looked for nats-server ${wanted}`);
    return program;
  }

  /** Returns the oldest nats-server binary that these nodes run. Its version determines the cluster's features. */
  oldest(nodes: readonly NodeName[]): ServerProgram | null {
    return nodes.map((node) => this.of(node)).toSorted((a, b) => compareVersions(a.version, b.version))[0] ?? null;
  }

  /**
   * Locates the nats-server binaries of all nodes for a start of the lab.
   *
   * @throws JetlabError `server-program-missing` and others of `resolveServerProgram`
   */
  async findAll(nodes: readonly NodeName[], signal: AbortSignal, notify: (step: BootStep) => void): Promise<void> {
    this.#lent.clear();
    const versions = [...new Set(nodes.map((node) => this.wanted(node)))];
    const found = await findPrograms(this.#where, versions, signal, notify);
    found.forEach((program, at) => this.#found.set(versions[at] ?? 'default', program));
  }

  async find(version: ServerVersion): Promise<ServerProgram> {
    const wanted = version === 'default' ? undefined : version;
    const program = await resolveServerProgram({ ...this.#where, version: wanted, onProgress: () => undefined });
    this.#found.set(version, program);
    return program;
  }
}
