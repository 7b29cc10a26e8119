import { isJetlabError } from '#basics/errors/errors.ts';
import { compareVersions } from '#basics/nats/config-field.ts';
import { labError } from '../../lab/model/errors.ts';
import { nodesOf } from '../../lab/model/lab-shape.ts';
import type { NodeName } from '../../lab/model/node.ts';
import { hasQuorum } from '../../lab/model/topology.ts';
import { streamGroupId } from '../../raft/model/raft-view.ts';
import { losesData } from './format.ts';
import { predecessorOf, successorOf, type LabMembers } from './lab-members.ts';
import type { MemberChange, MemberPlan, PlannedGroup, PlannedStep } from './member-change.ts';
import { planBalance } from './plan-balance.ts';
import { PlanChecks } from './plan-checks.ts';
import { planDeparture, planFilling, withNamedTargets, type Recipient } from './plan-groups.ts';
import { nodeOfChange, type Draft, type PlanInput } from './plan-input.ts';
import {
  describeAbsentSpares,
  describeAbsentTargets,
  describeEphemerals,
  describeEvenSize,
  describeLeaderless,
  describeNoRecipient,
  describeStranded,
  describeTooFew,
  describeUnfinishedMoves,
  describeWithoutMajority,
} from './plan-notes.ts';
import { EVACUATE_SINCE, forOlderServers, PREFERRED_LEADER_SINCE } from './plan-older-servers.ts';
import { steps } from './plan-steps.ts';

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

class Planner {
  readonly #change: MemberChange;
  readonly #input: PlanInput;
  readonly #nodes: NodeName[];
  readonly #connected: NodeName[];
  readonly #checks: PlanChecks;

  constructor(change: MemberChange, input: PlanInput) {
    this.#change = change;
    this.#input = input;
    this.#nodes = nodesOf(input.shape);
    this.#connected = input.survey.connected;
    this.#checks = new PlanChecks(change, input);
  }

  draft(): Draft {
    const change = this.#change;
    if (change.kind === 'balance') return this.#balance();
    const lab = this.#checks.requireChangeable();
    this.#checks.requireClearSides();
    const draft = forOlderServers(this.#changeOf(lab, change), change, this.#input);
    if (this.#input.survey.meta.leader !== null) return draft;
    const waiting = 'The meta group has no leader now. The change waits for one, and fails if none is elected.';
    return { ...draft, notes: [waiting, ...(draft.notes ?? [])] };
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

  #add(lab: LabMembers): Draft {
    const newNode = this.#checks.requireNewName(lab);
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
    this.#checks.requireConnected(node);
    const { groups, steps: moves, notes = [] } = this.#moveOff(node, this.#recipients(lab));
    this.#checks.requireMajorities(groups);
    const wayOuts = groups
      .filter(({ outcome }) => outcome !== 'moves')
      .map((group) => describeNoRecipient(this.#input.survey, group));
    return {
      groups,
      steps: moves,
      notes: [
        ...notes,
        ...describeTooFew(groups),
        ...new Set(wayOuts),
        ...describeAbsentSpares(groups, this.#checks.absent),
        `${node} stays in the cluster, and the servers can place new streams on it.`,
      ],
    };
  }

  #remove(lab: LabMembers, node: NodeName): Draft {
    const nodesAfter = this.#nodes.filter((name) => name !== node);
    if (nodesAfter.length < 2) {
      throw this.#checks.impossible('a cluster needs two nodes', 'Add a node first, or use `jetlab resize 1`.');
    }
    const running = this.#connected.filter((name) => name !== node);
    if (!hasQuorum(running.length, nodesAfter.length)) {
      const reason = `only ${running.length} of the remaining ${nodesAfter.length} nodes would run, which is no majority`;
      throw this.#checks.impossible(reason, `Start, remove or replace ${this.#checks.absent.join(' and ')} first.`);
    }
    const groups = planDeparture(this.#input.survey, { node, how: 'remove', recipients: this.#recipients(lab) });
    if (this.#connected.includes(node)) this.#checks.requireMajoritiesWithout(node, groups);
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
        ...describeTooFew(groups),
        ...describeWithoutMajority(this.#input.survey, groups),
        ...describeUnfinishedMoves(this.#input.survey, groups),
        ...describeEvenSize(nodesAfter.length),
      ],
    };
  }

  #replace(lab: LabMembers, node: NodeName): Draft {
    const old = predecessorOf(lab, node)?.name;
    if (old !== undefined) {
      const wayOut = `Finish that with \`jetlab node replace ${old}\`, or give it up with \`jetlab node remove ${node}\`.`;
      throw this.#checks.impossible(`${node} was started to replace ${old}, which is still a member`, wayOut);
    }
    // An unfinished replacement continues with the new node that it has already started.
    const started = successorOf(lab, node)?.name;
    const newNode = started ?? this.#checks.requireNewName(lab);
    const replaces = lab.members.find(({ name }) => name === node)?.replaces ?? [];
    const others = this.#recipients(lab).filter((recipient) => recipient.node !== newNode);
    const recipients = [...others, { node: newNode, names: [newNode, node, ...replaces] }];
    const common = { newNode, nodesAfter: [...new Set([...this.#nodes, newNode])].filter((name) => name !== node) };
    const resumed = started === undefined ? [] : [`${started} was started for this before, and is used again.`];
    if (this.#connected.includes(node)) {
      const { groups, steps: moves, notes = [] } = this.#moveOff(node, recipients, started);
      const stuck = groups.find(({ outcome }) => outcome !== 'moves');
      if (stuck) throw this.#checks.impossible(`no node can take ${stuck.label}`, 'Change its placement first.');
      this.#checks.requireMajorities(groups, started);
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
        ...describeWithoutMajority(this.#input.survey, groups),
        ...describeUnfinishedMoves(this.#input.survey, groups),
      ],
    };
  }

  #move(lab: LabMembers, { stream, from, to }: Extract<MemberChange, { kind: 'move' }>): Draft {
    const { survey, account } = this.#input;
    const own = survey.groups.get(streamGroupId(stream));
    if (own === undefined)
      throw this.#checks.impossible(`no running node has a stream ${stream}`, 'See `jetlab groups`.');
    const members = `Its replicas are on ${own.members.join(', ')}.`;
    if (!own.members.includes(from)) throw this.#checks.impossible(`${stream} has no replica on ${from}`, members);
    if (to && own.members.includes(to))
      throw this.#checks.impossible(`${stream} has a replica on ${to} already`, members);
    if (own.desired || (own.leader !== null && own.members.length > own.replicas))
      throw this.#checks.impossible(`${stream} is being moved`, 'Wait until that move has ended.');
    if (own.leader === null)
      throw this.#checks.impossible(`${stream} has no leader`, `${members} Start those that are down.`);
    if (to) this.#checks.requireConnected(to);
    const recipients = this.#recipients(lab).filter(({ node }) => node === (to ?? node) || own.members.includes(node));
    const planned = planDeparture(survey, { node: from, how: 'move', recipients }).filter(
      (group) => group.account === null && group.stream === stream,
    );
    const hasAbsent = this.#checks.absent.length > 0;
    const groups = hasAbsent ? withNamedTargets(planned) : planned;
    const [first] = groups;
    if (first?.outcome !== 'moves') {
      const reason = `${to === undefined ? 'no node can' : `${to} cannot`} take the replica`;
      throw this.#checks.impossible(
        reason,
        first ? describeNoRecipient(this.#input.survey, first, to) : 'Add a node first.',
      );
    }
    this.#checks.requireMajorities(groups);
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
      throw this.#checks.impossible(reason, 'Use `jetlab stepdown GROUP`, which lets the servers choose.');
    }
    this.#checks.requireMetaMajority();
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
        notes: [...describeLeaderless(survey, groups), ...describeAbsentTargets(survey, groups, starting)],
      };
    }
    const planned = planDeparture(survey, { node, how: 'move', recipients });
    const hasAbsent = this.#checks.absent.some((absent) => absent !== starting);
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
        ...describeLeaderless(survey, groups),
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
    const isStored = ({ id }: PlannedGroup): boolean => this.#input.survey.groups.get(id)?.silentCopy === 'filled';
    // Do not advise bringing the node back if it was wiped or kept all the affected data in memory, because its return
    // would restore nothing.
    if (hasEnded && !groups.filter(losesData).some(isStored)) return [];
    const kept = hasEnded ? 'its files. What it alone had in memory is lost already' : 'the data';
    return [`If ${node} can come back, let it, and replace it then: that keeps ${kept}.`];
  }

  #recipients({ members }: LabMembers): Recipient[] {
    return members
      .filter(({ name }) => this.#connected.includes(name))
      .map(({ name, replaces }) => ({ node: name, names: [name, ...replaces] }));
  }
}

function catchUp(groups: readonly PlannedGroup[]): PlannedStep[] {
  return groups.length === 0 ? [] : [steps.catchUp()];
}
