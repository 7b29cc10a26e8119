import { formatFew } from '#basics/text/count.ts';
import { checkConfig } from '#broker/cluster/config/check-config.ts';
import type { FaultRecipe, Injection } from '#broker/cluster/fault/model/fault.ts';
import type { Actor, NodeName } from '#broker/cluster/lab/model/node.ts';
import type { ServerVersion } from '#broker/cluster/server/model/server-version.ts';
import { clusterError } from '../model/errors.ts';
import type { LabService } from './lab-service.ts';
import { requireReadable } from './require-readable.ts';

interface ServerVersionsOptions {
  lab: LabService;
  /** Injects a fault, and resolves when its proof has succeeded or failed. */
  prove(recipe: FaultRecipe, by: Actor): Promise<Injection>;
}

/**
 * Changes the version of nats-server on the nodes. A running node is restarted for that, and the restart is injected
 * and tracked like any other fault.
 */
export class ServerVersions {
  readonly #lab: LabService;
  readonly #prove: ServerVersionsOptions['prove'];

  constructor({ lab, prove }: ServerVersionsOptions) {
    this.#lab = lab;
    this.#prove = prove;
  }

  /**
   * Applies the version that the user chose. Running nodes restart one after the other; a node that is down gets the
   * version at its next start.
   *
   * @param node `null` for all nodes
   * @returns the exact release
   * @throws JetlabError `server-program-missing`, `server-version-unsafe`; `server-version-refused` if a node does not
   * start with the version; all nodes are first returned to their former version
   */
  async use(
    version: ServerVersion,
    node: NodeName | null,
    by: Actor,
    acceptsLoss: boolean | undefined,
  ): Promise<string> {
    const { memory, status } = this.#lab;
    const release = await this.#find(node === null ? status.allNodes : [node], version);
    const stops = node === null ? 'in-turn' : { node };
    await memory.across({ stops, acceptsLoss, version: release }, () => this.#change({ version, release, node }, by));
    return release;
  }

  async #change(
    { version, release, node }: { version: ServerVersion; release: string; node: NodeName | null },
    by: Actor,
  ): Promise<void> {
    const { programs, status } = this.#lab;
    const nodes = node === null ? status.allNodes : [node];
    if (nodes.some((node) => 'pid' in status.state(node))) {
      const recipe: FaultRecipe =
        node === null
          ? { kind: 'cluster.rolling-restart', version }
          : { kind: 'node.restart', aim: { by: 'node', node }, version };
      const inMemory = await this.#lab.memory.replicated();
      try {
        const { proof } = await this.#prove(recipe, by);
        if (proof.state !== 'proved') {
          const hint = `A node may be unable to copy a stream in memory from another version: ${formatFew(inMemory)}. Then stop the lab first, which empties it.`;
          const reason = [proof.evidence, ...(inMemory.length > 0 ? [hint] : [])].join(' ');
          throw clusterError('server-version-refused', { version: release, reason });
        }
      } catch (error) {
        await this.giveBack(by);
        throw error;
      }
    }
    programs.choose(node, version);
    this.#notify();
  }

  /** Overrides the version for the next start of these nodes, until the lab stops. Returns the exact release. */
  async lend(nodes: readonly NodeName[], version: ServerVersion): Promise<string> {
    const release = await this.#find(nodes, version);
    this.#lab.programs.lend(nodes, version);
    this.#notify();
    return release;
  }

  /**
   * Ends the temporary version overrides. Restarts, one after the other, the nodes that do not run the version that the
   * user chose.
   */
  async giveBack(by: Actor): Promise<void> {
    const { programs, status, runOrNull: run } = this.#lab;
    const nodes = programs.takeBack();
    if (run === null || status.intent !== 'running') return;
    for (const node of nodes) {
      const { at } = status.state(node);
      const varz = await run
        .monitorOf(node)
        ?.varz()
        .catch(() => null);
      if (at === 'stopped' || varz?.version === programs.of(node).version) continue;
      await run.cluster.restartNode(node, by);
      await this.#lab.status.whenSettled(node);
    }
    this.#notify();
  }

  /**
   * Locates the nats-server binary of a version, and checks that it can read the lab's stored data and the user's
   * configuration lines.
   */
  async #find(nodes: readonly NodeName[], wanted: ServerVersion): Promise<string> {
    const { programs, status, watch, runOrNull: run } = this.#lab;
    const { path, version } = await programs.find(wanted);
    await requireReadable(
      version,
      status.allNodes.map((node) => this.#lab.storage.storeDir(node)),
      run === null ? [] : watch.answers.map(({ jsz }) => jsz),
    );
    const [node = 'n1'] = nodes;
    const own = run?.cluster.additions ?? '';
    const problem = run && own !== '' ? await checkConfig(path, run.cluster.configText(node), own) : null;
    if (problem === null) return version;
    const line = problem.line === null ? '' : `, line ${problem.line}`;
    throw clusterError('server-version-refused', { version, reason: `Your additions${line}: ${problem.reason}.` });
  }

  #notify(): void {
    const { status, programs } = this.#lab;
    if (this.#lab.runOrNull) status.program = programs.oldest(status.allNodes);
    status.publish();
  }
}
