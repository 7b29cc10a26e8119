import type { Cluster } from '#broker/cluster/lab/cluster.ts';
import type { LabShape } from '#broker/cluster/lab/model/lab-shape.ts';
import { MemberChanges, restoreSize } from '#broker/cluster/member/index.ts';
import { formatChange, formatOutcome, losesData } from '#broker/cluster/member/model/format.ts';
import { foundingMembers } from '#broker/cluster/member/model/lab-members.ts';
import type { MemberChange, MemberPlan } from '#broker/cluster/member/model/member-change.ts';
import type * as api from './api.d.ts';
import { ClusterError } from './cluster-error.ts';

/** Implements the methods of `jetlab/cluster` that add, remove or replace nodes, or move replicas or leaders. */
export class RunningMembers {
  readonly #cluster: Cluster;
  readonly #changes: MemberChanges;
  readonly #size: number;
  readonly #closing = new AbortController();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#size = cluster.layout.nodes.length;
    let shape: LabShape = this.#size === 3 || this.#size === 5 ? foundingMembers(this.#size) : 1;
    this.#changes = new MemberChanges({ cluster, shape: () => shape, keep: (members) => (shape = members) });
  }

  async make(change: MemberChange, { loseData = false }: api.Loss = {}): Promise<api.Members> {
    const approve = (plan: MemberPlan): void => {
      if (!loseData) refuseLoss(plan);
    };
    const { plan, result } = await this.#changes.make(change, { by: 'app', signal: this.#closing.signal, approve });
    return {
      newNode: plan.newNode,
      nodes: result?.meta.members ?? [],
      groups: (result?.groups ?? []).map(({ stream, consumer, replicas, members, leader, isLost, isUnchecked }) => ({
        stream,
        consumer,
        replicas,
        members,
        leader,
        isLost,
        isUnchecked: isUnchecked === true,
      })),
    };
  }

  /** Gives the cluster as many nodes as it had at its start. */
  restoreSize(): Promise<void> {
    return restoreSize(this.#size, { nodes: () => this.#cluster.layout.nodes, make: (change) => this.make(change) });
  }

  close(): void {
    this.#closing.abort();
  }
}

function refuseLoss({ change, groups }: MemberPlan): void {
  const losses = groups.filter(losesData).map((group) => `${group.label} ${formatOutcome(group)}.`);
  if (losses.length === 0) return;
  const help = 'Pass `{ loseData: true }` if the test wants that.';
  throw new ClusterError('loses-data', `“${formatChange(change)}” would lose data. ${losses.join(' ')} ${help}`);
}
