import { compareVersions } from '#domain/config/config-field.ts';
import { isJetlabError, type JetlabError } from '#domain/errors.ts';
import { labError } from '#domain/lab/errors.ts';
import { MAX_NODES, nextName, predecessorOf, successorOf, type LabMembers } from '#domain/lab/lab-members.ts';
import { membersOf, nodesOf, type LabShape } from '#domain/lab/lab-shape.ts';
import type { NodeName, NodeState } from '#domain/lab/node.ts';
import { streamGroupId } from '#domain/lab/raft-view.ts';
import { hasQuorum, quorumOf } from '#domain/lab/topology.ts';
import { memberError } from './errors.ts';
import { formatChange, losesData } from './format.ts';
import type { MemberChange, MemberPlan, PlannedGroup, PlannedStep } from './member-change.ts';
import {
  planBalance,
  planDeparture,
  planFilling,
  sealedWithNewReplica,
  withNamedTargets,
  type Recipient,
} from './plan-groups.ts';
import {
  describeAbsentSpares,
  describeAbsentTargets,
  describeEphemerals,
  describeEvenSize,
  describeNoRecipient,
  describeSmallConsumers,
  describeStranded,
  describeUnfinishedMoves,
} from './plan-notes.ts';
import { steps } from './plan-steps.ts';
import type { Survey } from './survey.ts';

const EVACUATE_SINCE = '2.15.0';
const PREFERRED_LEADER_SINCE = '2.11.0';
/** Before this version, a new replica of a sealed stream refuses the messages in the Raft log, and stays empty. */
const COPIES_SEALED_SINCE = '2.12.0';

/** Everything that a plan depends on. */
export interface PlanInput {
  shape: LabShape;
  states: Readonly<Record<NodeName, NodeState>>;
  /**
   * Where all streams and consumers are. Includes those that exist only on an unresponsive node, as far as Jetlab knows
   * them.
   */
  survey: Survey;
  /** The oldest nats-server version among the running nodes. */
  version: string;
  /** The id of the lab's account for applications. */
  account: string;
}

type Draft = Pick<MemberPlan, 'groups' | 'steps'> & Partial<Pick<MemberPlan, 'newNode' | 'nodesAfter' | 'notes'>>;

/** Says what a change would do, or why it is not possible. */
export function planChange(change: MemberChange, input: PlanInput): MemberPlan {
  const node = nodeOfChange(change);
  const nodes = nodesOf(input.shape);
  const isGone = node !== null && !input.survey.connected.includes(node);
  const plan = { change, newNode: null, isGone, nodesAfter: nodes, notes: [], confirm: null, refusal: null };
  try {
    const named = [node, change.kind === 'move' ? change.to : null];
    const unknown = named.find((name) => typeof name === 'string' && !nodes.includes(name));
    if (unknown) throw labError('node-unknown', { node: unknown, known: nodes });
    const draft = new Planner(change, input).draft();
    return { ...plan, ...draft, confirm: draft.groups.some(losesData) ? node : null };
  } catch (error) {
    if (!isJetlabError(error)) throw error;
    return { ...plan, groups: [], steps: [], refusal: error.toData() };
  }
}

/** The node that gives up replicas in a change. */
export function nodeOfChange(change: MemberChange): NodeName | null {
  return change.kind === 'move' ? change.from : 'node' in change ? change.node : null;
}

class Planner {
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

  draft(): Draft {
    const change = this.#change;
    if (change.kind === 'balance') return this.#balance();
    const lab = this.#requireChangeable();
    this.#requireClearSides();
    const draft = this.#withSealedStreams(this.#changeOf(lab, change));
    const { survey, version } = this.#input;
    const removesMember =
      change.kind === 'remove' || (change.kind === 'replace' && !this.#connected.includes(change.node));
    if (!removesMember || compareVersions(version, EVACUATE_SINCE) >= 0) return draft;
    return { ...draft, notes: [...(draft.notes ?? []), ...describeSmallConsumers(survey, draft.groups)] };
  }

  #changeOf(lab: LabMembers, change: Exclude<MemberChange, { kind: 'balance' }>): Draft {
    switch (change.kind) {
      case 'add':
        return this.#add(lab);
      case 'evacuate':
        return this.#evacuate(lab, change.node);
      case 'remove':
        return this.#remove(lab, change.node);
      case 'replace':
        return this.#replace(lab, change.node);
      case 'move':
        return this.#move(lab, change);
    }
  }

  /**
   * Refuses to move a replica of a sealed stream on servers that would leave the new one empty. If the replica is gone
   * anyway, the plan only warns.
   */
  #withSealedStreams(draft: Draft): Draft {
    const { survey, version } = this.#input;
    const labels = sealedWithNewReplica(survey, draft.groups).join(', ');
    if (labels === '' || compareVersions(version, COPIES_SEALED_SINCE) >= 0) return draft;
    const reason = `nats-server ${version} can leave a new replica of a sealed stream empty: ${labels}`;
    const wayOut = 'Upgrade the nodes to 2.12 or later first, or back the stream up and delete it.';
    if (this.#connected.includes(nodeOfChange(this.#change) ?? '')) throw this.#impossible(reason, wayOut);
    return { ...draft, notes: [`${reason}. ${wayOut}`, ...(draft.notes ?? [])] };
  }

  #add(lab: LabMembers): Draft {
    const newNode = this.#requireNewName(lab);
    const groups = planFilling(this.#input.survey, { node: newNode, names: [newNode] });
    const nodesAfter = [...this.#nodes, newNode];
    return {
      newNode,
      nodesAfter,
      groups,
      steps: [steps.start(newNode), ...catchUp(groups)],
      notes: [
        ...(groups.length === 0 ? [`Nothing moves to ${newNode} by itself.`] : []),
        ...describeEvenSize(nodesAfter.length),
      ],
    };
  }

  #evacuate(lab: LabMembers, node: NodeName): Draft {
    this.#requireConnected(node);
    const { groups, steps: moves, notes = [] } = this.#moveOff(node, this.#recipients(lab));
    this.#requireMajorities(groups);
    const wayOuts = groups
      .filter(({ outcome }) => outcome !== 'moves')
      .map((group) => describeNoRecipient(this.#input.survey, group));
    return {
      groups,
      steps: moves,
      notes: [
        ...notes,
        ...new Set(wayOuts),
        ...describeAbsentSpares(groups, this.#absent),
        `${node} stays in the cluster, and the servers can place new streams on it.`,
      ],
    };
  }

  #remove(lab: LabMembers, node: NodeName): Draft {
    const nodesAfter = this.#nodes.filter((name) => name !== node);
    if (nodesAfter.length < 2) {
      throw this.#impossible('a cluster needs two nodes', 'Add a node first, or use `jetlab resize 1`.');
    }
    const running = this.#connected.filter((name) => name !== node);
    if (!hasQuorum(running.length, nodesAfter.length)) {
      const reason = `only ${running.length} of the remaining ${nodesAfter.length} nodes would run, which is no majority`;
      throw this.#impossible(reason, `Start, remove or replace ${this.#absent.join(' and ')} first.`);
    }
    const groups = planDeparture(this.#input.survey, { node, how: 'remove', recipients: this.#recipients(lab) });
    const losing = this.#connected.includes(node) ? groups.filter(losesData) : [];
    // An evacuation cannot move a replica whose placement fits no other node. A replacement can, because the new node
    // gets the old node's tags.
    const canEvacuate = losing.every(({ kind, candidates }) => kind !== 'stream' || candidates.length > 0);
    const saving = canEvacuate ? `evacuate ${node} first, or replace it` : `replace ${node} instead`;
    const first = this.#connected.includes(node) ? [steps.exclude(node)] : this.#fence(node);
    return {
      nodesAfter,
      groups,
      steps: [...first, ...this.#takeOut(node), ...catchUp(groups)],
      notes: [
        ...(losing.length > 0 ? [`To keep the data, ${saving}.`] : []),
        ...this.#describeReturn(node, groups),
        ...describeEphemerals(this.#input.survey, node),
        ...describeStranded(groups),
        ...describeUnfinishedMoves(this.#input.survey, groups),
        ...describeEvenSize(nodesAfter.length),
      ],
    };
  }

  #replace(lab: LabMembers, node: NodeName): Draft {
    const old = predecessorOf(lab, node)?.name;
    if (old !== undefined) {
      const wayOut = `Finish that with \`jetlab node replace ${old}\`, or give it up with \`jetlab node remove ${node}\`.`;
      throw this.#impossible(`${node} was started to replace ${old}, which is still a member`, wayOut);
    }
    // An unfinished replacement continues with the new node that it has already started.
    const started = successorOf(lab, node)?.name;
    const newNode = started ?? this.#requireNewName(lab);
    const replaces = lab.members.find(({ name }) => name === node)?.replaces ?? [];
    const others = this.#recipients(lab).filter((recipient) => recipient.node !== newNode);
    const recipients = [...others, { node: newNode, names: [newNode, node, ...replaces] }];
    const common = { newNode, nodesAfter: [...new Set([...this.#nodes, newNode])].filter((name) => name !== node) };
    const resumed = started === undefined ? [] : [`${started} was started for this before, and is used again.`];
    if (this.#connected.includes(node)) {
      const { groups, steps: moves, notes = [] } = this.#moveOff(node, recipients, started);
      const stuck = groups.find(({ outcome }) => outcome !== 'moves');
      if (stuck) throw this.#impossible(`no node can take ${stuck.label}`, 'Change its placement first.');
      this.#requireMajorities(groups, started);
      const all = [steps.start(newNode), steps.exclude(node), ...moves, ...this.#takeOut(node)];
      return { ...common, groups, steps: all, notes: [...resumed, ...notes] };
    }
    const groups = planDeparture(this.#input.survey, { node, how: 'remove', recipients });
    return {
      ...common,
      groups,
      steps: [...this.#fence(node), steps.start(newNode), ...this.#takeOut(node), ...catchUp(groups)],
      notes: [
        ...resumed,
        ...this.#describeReturn(node, groups),
        ...describeEphemerals(this.#input.survey, node),
        ...describeUnfinishedMoves(this.#input.survey, groups),
      ],
    };
  }

  #move(lab: LabMembers, { stream, from, to }: Extract<MemberChange, { kind: 'move' }>): Draft {
    const { survey, account } = this.#input;
    const own = survey.groups.get(streamGroupId(stream));
    if (own === undefined) throw this.#impossible(`no running node has a stream ${stream}`, 'See `jetlab groups`.');
    const members = `Its replicas are on ${own.members.join(', ')}.`;
    if (!own.members.includes(from)) throw this.#impossible(`${stream} has no replica on ${from}`, members);
    if (to && own.members.includes(to)) throw this.#impossible(`${stream} has a replica on ${to} already`, members);
    if (own.desired) throw this.#impossible(`${stream} is being moved`, 'Wait until that move has ended.');
    if (own.leader === null) throw this.#impossible(`${stream} has no leader`, `${members} Start those that are down.`);
    if (to) this.#requireConnected(to);
    const recipients = this.#recipients(lab).filter(({ node }) => node === (to ?? node) || own.members.includes(node));
    const planned = planDeparture(survey, { node: from, how: 'move', recipients }).filter(
      (group) => group.account === null && group.stream === stream,
    );
    const hasAbsent = this.#absent.length > 0;
    const groups = hasAbsent ? withNamedTargets(planned) : planned;
    const [first] = groups;
    if (first?.outcome !== 'moves') {
      const reason = `${to === undefined ? 'no node can' : `${to} cannot`} take the replica`;
      throw this.#impossible(reason, first ? describeNoRecipient(this.#input.survey, first, to) : 'Add a node first.');
    }
    this.#requireMajorities(groups);
    return {
      groups,
      steps: [steps.move(first, account, from, hasAbsent ? first.candidates[0] : to), steps.catchUp()],
      notes: describeAbsentTargets(survey, groups),
    };
  }

  #balance(): Draft {
    const { survey, version } = this.#input;
    if (compareVersions(version, PREFERRED_LEADER_SINCE) < 0) {
      const reason = `nats-server ${version} cannot be told which node should lead; 2.11 can`;
      throw this.#impossible(reason, 'Use `jetlab stepdown GROUP`, which lets the servers choose.');
    }
    this.#requireMetaMajority();
    const groups = planBalance(survey);
    return {
      groups,
      steps: groups.map((group) => steps.lead(group, group.candidates[0] ?? '')),
      notes: groups.length === 0 ? ['No change of leader would spread the leaders more evenly.'] : [],
    };
  }

  /**
   * Plans the steps that move every replica of a connected node to other nodes.
   *
   * @param starting a node that the change starts first
   */
  #moveOff(node: NodeName, recipients: readonly Recipient[], starting?: NodeName): Draft {
    const { survey, version, account } = this.#input;
    if (compareVersions(version, EVACUATE_SINCE) >= 0) {
      const groups = planDeparture(survey, { node, how: 'evacuate', recipients });
      return {
        groups,
        steps: [steps.evacuate(node), steps.catchUp()],
        notes: describeAbsentTargets(survey, groups, starting),
      };
    }
    const planned = planDeparture(survey, { node, how: 'move', recipients });
    const hasAbsent = this.#absent.some((absent) => absent !== starting);
    const groups = hasAbsent ? withNamedTargets(planned) : planned;
    const streams = groups.filter(({ kind, outcome }) => kind === 'stream' && outcome === 'moves');
    return {
      groups,
      steps: [
        ...streams.map((group) => steps.move(group, account, node, hasAbsent ? group.candidates[0] : undefined)),
        steps.catchUp(),
      ],
      notes: [
        `nats-server ${version} cannot evacuate a server, as 2.15 can. Jetlab moves each stream by itself.`,
        ...describeAbsentTargets(survey, groups, starting),
      ],
    };
  }

  #fence(node: NodeName): PlannedStep[] {
    return this.#input.states[node]?.at === 'stopped' ? [] : [steps.fence(node)];
  }

  #takeOut(node: NodeName): PlannedStep[] {
    return [...(this.#connected.includes(node) ? [steps.handOver(node)] : []), steps.remove(node), steps.retire(node)];
  }

  #describeReturn(node: NodeName, groups: readonly PlannedGroup[]): string[] {
    if (this.#connected.includes(node) || !groups.some(losesData)) return [];
    // If the node's process has exited, its memory streams are already lost.
    const hasEnded = ['stopped', 'crashed'].includes(this.#input.states[node]?.at ?? '');
    return [
      `If ${node} can come back, let it, and replace it then: that keeps the data${hasEnded ? ' on its disk' : ''}.`,
    ];
  }

  #recipients({ members }: LabMembers): Recipient[] {
    return members
      .filter(({ name }) => this.#connected.includes(name))
      .map(({ name, replaces }) => ({ node: name, names: [name, ...replaces] }));
  }

  get #absent(): NodeName[] {
    return this.#nodes.filter((node) => !this.#connected.includes(node));
  }

  #requireChangeable(): LabMembers {
    const { shape } = this.#input;
    const lab = membersOf(shape);
    if (lab === null) {
      const reason = shape === 1 ? 'a single server is no cluster' : 'the lab has several sites';
      throw this.#impossible(reason, 'Members can change in a lab of one cluster: `jetlab resize 3`.');
    }
    this.#requireMetaMajority();
    return lab;
  }

  #requireMetaMajority(): void {
    if (this.#connected.length > 0) return;
    const { length: size } = this.#nodes;
    const reason = `the meta group has no majority; it needs ${quorumOf(size)} of ${size} nodes that reach each other`;
    throw this.#impossible(
      reason,
      'Start a node that is down, or clear the faults. Only a majority can change members or leaders.',
    );
  }

  /**
   * Refuses the change while a node reaches some of the others, but no majority. It may still lead streams, so the plan
   * cannot say what happens to them. A node that leaves is killed first, and so does not count.
   */
  #requireClearSides(): void {
    const change = this.#change;
    const leaving = change.kind === 'remove' || change.kind === 'replace' ? change.node : null;
    const nodes = this.#input.survey.partlyConnected.filter((node) => node !== leaving);
    if (nodes.length === 0) return;
    const reason = `${nodes.join(' and ')} ${nodes.length === 1 ? 'has' : 'have'} routes to too few nodes for a majority of the meta group`;
    throw this.#impossible(reason, 'Clear the faults, or start a node that is down.');
  }

  #requireNewName(lab: LabMembers): NodeName {
    if (lab.members.length < MAX_NODES) return nextName(lab);
    const wayOut = 'Remove a node first. If it is running, evacuate it before that.';
    throw this.#impossible(`the lab has ports for ${MAX_NODES} nodes`, wayOut);
  }

  /**
   * Refuses the change if a group lacks the quorum that it needs to move a replica. Counts the reachable members,
   * because a group still reports its leader for some seconds after losing its quorum.
   *
   * @param starting a node that the change starts first, and that therefore counts as reachable
   */
  #requireMajorities(groups: readonly PlannedGroup[], starting?: NodeName): void {
    for (const { label, members, outcome } of groups) {
      const absent = this.#absent.filter((node) => node !== starting && members.includes(node));
      if (outcome === 'stays' || hasQuorum(members.length - absent.length, members.length)) continue;
      const names = absent.join(' and ');
      throw this.#impossible(
        `${label} has no majority without ${names}, so its replica cannot move`,
        `Bring ${names} back, or first replace what is gone for good: \`jetlab node replace ${absent[0]}\`.`,
      );
    }
  }

  #requireConnected(node: NodeName): void {
    if (this.#connected.includes(node)) return;
    const at = this.#input.states[node]?.at;
    const state = at === 'stopped' ? 'down' : at;
    const reason = `${node} is ${at === 'ready' || at === 'joining' ? 'cut off, or its JetStream is off' : state}`;
    throw this.#impossible(reason, `Bring it back first. If it is gone for good, use \`jetlab node replace ${node}\`.`);
  }

  #impossible(reason: string, wayOut: string): JetlabError {
    return memberError('member-change-impossible', { change: `“${formatChange(this.#change)}”`, reason, wayOut });
  }
}

function catchUp(groups: readonly PlannedGroup[]): PlannedStep[] {
  return groups.length === 0 ? [] : [steps.catchUp()];
}
