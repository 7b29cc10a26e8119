import type { ConnectionId } from '#basics/nats/connection.ts';
import type { Design } from '#features/design/model/document.ts';
import { environmentNames } from '#features/design/model/environment.ts';
import type { EnvironmentSide } from '#features/rollout/model/apply/environments.ts';

/** The design that is open. */
export interface Plan {
  id: string;
  design: Design;
}

/** One column of a comparison: a cluster, or an environment of the design. */
export interface Side {
  key: string;
  label: string;
  site: EnvironmentSide;
}

export const LOCAL: Side = { key: 'lab', label: 'Local cluster', site: null };

/** Returns the columns that can be compared: the environments of the design, then the clusters. */
export function sidesOf(plan: Plan | null, connections: readonly { id: ConnectionId; label: string }[]): Side[] {
  const planned = (plan === null ? [] : [null, ...environmentNames(plan.design)]).map((environment) => ({
    key: `design:${environment ?? ''}`,
    label: `Design, ${environment ?? 'common'}`,
    site: { design: { id: plan?.id ?? '' }, environment },
  }));
  return [...planned, LOCAL, ...connections.map(({ id, label }) => ({ key: id, label, site: id }))];
}
