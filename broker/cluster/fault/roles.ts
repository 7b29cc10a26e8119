import { natsError } from '#basics/errors/nats-errors.ts';
import { labError } from '../lab/model/errors.ts';
import type { LabSite } from '../lab/model/lab-shape.ts';
import type { NodeName } from '../lab/model/node.ts';
import type { RaftGroup } from '../raft/model/raft.ts';
import type { ConsumerReading } from './consumer-reading.ts';
import type { FaultContext } from './fault-context.ts';
import { faultError } from './model/fault-errors.ts';
import type { NodeAim } from './model/fault.ts';

type Asked = Pick<FaultContext, 'nodes' | 'sites' | 'groups' | 'loadNode' | 'consumer'> & {
  programs: Pick<FaultContext['programs'], 'names'>;
};

/**
 * Resolves the roles that a fault names, such as "the leader of ORDERS", to nodes. One instance uses a single poll of
 * the Raft groups, so that its answers are consistent.
 */
export class Roles {
  readonly nodes: readonly NodeName[];
  readonly sites: readonly LabSite[];
  readonly #context: Asked;
  #groups: Promise<RaftGroup[]> | null = null;

  constructor(context: Asked) {
    this.#context = context;
    this.nodes = context.nodes;
    this.sites = context.sites;
  }

  /** @throws JetlabError `node-unknown`, `group-unknown`, `aim-unresolved` */
  async node(aim: NodeAim): Promise<NodeName> {
    switch (aim.by) {
      case 'node':
        return this.#known(aim.node);
      case 'load-client': {
        const node = this.#context.loadNode();
        if (node !== null) return this.#known(node);
        throw faultError('aim-unresolved', { aim: 'node of the load', reason: 'no load is running' });
      }
      case 'meta-leader':
        return this.#leader(await this.group('meta'));
      case 'leader':
        return this.#leader(await this.group(aim.group));
      case 'follower': {
        const group = await this.group(aim.group);
        const follower = group.members.find((member) => member.role === 'follower');
        if (follower !== undefined) return this.#known(follower.node);
        const reason = 'it has no follower that is up to date';
        throw faultError('aim-unresolved', { aim: `follower of ${group.label}`, reason });
      }
    }
  }

  /** Returns the node that each of `aims` selects, in the same order and without duplicates. */
  async all(aims: readonly NodeAim[]): Promise<NodeName[]> {
    const nodes: NodeName[] = [];
    for (const aim of aims) nodes.push(await this.node(aim));
    return [...new Set(nodes)];
  }

  /** @throws JetlabError `group-unknown` */
  async group(id: string): Promise<RaftGroup> {
    this.#groups ??= this.#context.groups();
    const group = (await this.#groups).find((group) => group.id === id);
    if (group === undefined) throw natsError('group-unknown', { group: id });
    return group;
  }

  /** @throws JetlabError `consumer-not-found`, `stream-not-found` */
  consumer(stream: string, name: string): Promise<ConsumerReading> {
    return this.#context.consumer(stream, name);
  }

  /**
   * Returns the name under which the client links know a program. A client of an experiment can be given by its name in
   * the experiment's file.
   *
   * @throws JetlabError `program-unknown`
   */
  async program(name: string): Promise<string> {
    const known = await this.#context.programs.names();
    const found = [name, `jetlab-experiment-${name}`].find((item) => known.includes(item));
    if (found !== undefined) return found;
    throw faultError('program-unknown', { name, known: known.filter((item) => !item.startsWith('jetlab-')) });
  }

  #leader(group: RaftGroup): NodeName {
    if (group.leader !== null) return this.#known(group.leader);
    throw faultError('aim-unresolved', { aim: `leader of ${group.label}`, reason: 'it has no leader' });
  }

  #known(node: NodeName): NodeName {
    if (this.nodes.includes(node)) return node;
    throw labError('node-unknown', { node, known: [...this.nodes] });
  }
}
