import type { JetlabError } from '#basics/errors/errors.ts';
import { membersOf, nodesOf } from '../../lab/model/lab-shape.ts';
import type { NodeName } from '../../lab/model/node.ts';
import { hasQuorum, quorumOf } from '../../lab/model/topology.ts';
import { memberError } from './errors.ts';
import { formatChange } from './format.ts';
import { MAX_NODES, nextName, type LabMembers } from './lab-members.ts';
import type { MemberChange, PlannedGroup } from './member-change.ts';
import { missingForMajority } from './plan-groups.ts';
import type { PlanInput } from './plan-input.ts';

/**
 * Checks the preconditions of a member change. If one is not met, its `require…` method throws
 * `member-change-impossible` with advice on what to do.
 */
export class PlanChecks {
  readonly #change: MemberChange;
  readonly #input: PlanInput;
  readonly #nodes: NodeName[];
  readonly #connected: NodeName[];

  constructor(change: MemberChange, input: PlanInput) {
    this.#change = change;
    this.#input = input;
    this.#nodes = nodesOf(input.shape);
    this.#connected = input.survey.connected;
  }

  /** The members that are down or cut off. */
  get absent(): NodeName[] {
    return this.#nodes.filter((node) => !this.#connected.includes(node));
  }

  /** Returns the members of the lab. Throws unless the lab is a single cluster whose meta group has a majority. */
  requireChangeable(): LabMembers {
    const { shape } = this.#input;
    const lab = membersOf(shape);
    if (lab === null) {
      const reason = shape === 1 ? 'a single server is no cluster' : 'the lab has several sites';
      throw this.impossible(reason, 'Members can change in a lab of one cluster: `jetlab resize 3`.');
    }
    this.requireMetaMajority();
    return lab;
  }

  /** Refuses the change unless a majority of the nodes reach each other. */
  requireMetaMajority(): void {
    if (this.#connected.length > 0) return;
    const { length: size } = this.#nodes;
    const reason = `the meta group has no majority; it needs ${quorumOf(size)} of ${size} nodes that reach each other`;
    throw this.impossible(
      reason,
      'Start a node that is down, or clear the faults. Only a majority can change members or leaders.',
    );
  }

  /**
   * Refuses the change while a node has routes to some other nodes, but not to a majority. Such a node may still lead
   * streams, so the plan cannot predict what happens to those streams. The node that is being removed or replaced is
   * ignored, because it is killed first.
   */
  requireClearSides(): void {
    const change = this.#change;
    const leaving = change.kind === 'remove' || change.kind === 'replace' ? change.node : null;
    const nodes = this.#input.survey.partlyConnected.filter((node) => node !== leaving);
    if (nodes.length === 0) return;
    const reason = `${nodes.join(' and ')} ${nodes.length === 1 ? 'has' : 'have'} routes to too few nodes for a majority of the meta group`;
    throw this.impossible(reason, 'Clear the faults, or start a node that is down.');
  }

  /** Returns the name of the next node. Refuses if the lab has no ports for it. */
  requireNewName(lab: LabMembers): NodeName {
    if (lab.members.length < MAX_NODES) return nextName(lab);
    const wayOut = 'Remove a node first. If it is running, evacuate it before that.';
    throw this.impossible(`the lab has ports for ${MAX_NODES} nodes`, wayOut);
  }

  /**
   * Refuses the change if a group lacks the quorum that it needs to move a replica. Counts the reachable members,
   * because a group still reports its leader for some seconds after losing its quorum.
   *
   * @param starting a node that the change starts first, and that therefore counts as reachable
   */
  requireMajorities(groups: readonly PlannedGroup[], starting?: NodeName): void {
    for (const { label, members, outcome } of groups) {
      const absent = this.absent.filter((node) => node !== starting && members.includes(node));
      if (outcome === 'stays' || hasQuorum(members.length - absent.length, members.length)) continue;
      throw this.impossible(
        `${label} has no majority without ${absent.join(' and ')}, so its replica cannot move`,
        this.#bringBack(absent),
      );
    }
  }

  /** Refuses the removal of a running node if a group has a majority only with that node. */
  requireMajoritiesWithout(node: NodeName, groups: readonly PlannedGroup[]): void {
    for (const group of groups) {
      const absent = missingForMajority(group, this.#input.survey);
      if (absent.length === 0 || !hasQuorum(group.members.length - absent.length, group.members.length)) continue;
      throw this.impossible(
        `${group.label} would have no majority without ${[node, ...absent].join(' and ')}`,
        this.#bringBack(absent),
      );
    }
  }

  /** Refuses the change if the node is down or cut off. */
  requireConnected(node: NodeName): void {
    if (this.#connected.includes(node)) return;
    const at = this.#input.states[node]?.at;
    const state = at === 'stopped' ? 'down' : at;
    const reason = `${node} is ${at === 'ready' || at === 'joining' ? 'cut off, or its JetStream is off' : state}`;
    throw this.impossible(reason, `Bring it back first. If it is gone for good, use ${this.#giveUp(node)}.`);
  }

  /** Builds the error that refuses the change. */
  impossible(reason: string, wayOut: string): JetlabError {
    return memberError('member-change-impossible', { change: `“${formatChange(this.#change)}”`, reason, wayOut });
  }

  #bringBack(absent: readonly NodeName[]): string {
    return `Bring ${absent.join(' and ')} back, or first give up what is gone for good: ${this.#giveUp(absent[0] ?? '')}.`;
  }

  /**
   * Returns the command to suggest for a node that will not come back: `replace`, or `remove` if the lab already has
   * `MAX_NODES` nodes and so no ports for a replacement.
   */
  #giveUp(node: NodeName): string {
    return `\`jetlab node ${this.#nodes.length < MAX_NODES ? 'replace' : 'remove'} ${node}\``;
  }
}
