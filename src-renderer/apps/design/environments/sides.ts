import type { ConnectionId } from '#domain/connection/connection.ts';
import type { EnvironmentSide } from '#domain/design/cluster/environments.ts';
import type { Design } from '#domain/design/document.ts';
import { environmentNames } from '#domain/design/environment.ts';

/** The design that is open. */
export interface Plan {
  id: string;
  design: Design;
}

/** A column of a comparison. */
export interface Side {
  key: string;
  label: string;
  site: EnvironmentSide;
}

export const LOCAL: Side = { key: 'lab', label: 'Local cluster', site: null };

/** The environments of the design, then the clusters. */
export function sidesOf(plan: Plan | null, connections: readonly { id: ConnectionId; label: string }[]): Side[] {
  const planned = (plan === null ? [] : [null, ...environmentNames(plan.design)]).map((environment) => ({
    key: `design:${environment ?? ''}`,
    label: `Design, ${environment ?? 'common'}`,
    site: { design: { id: plan?.id ?? '' }, environment },
  }));
  return [...planned, LOCAL, ...connections.map(({ id, label }) => ({ key: id, label, site: id }))];
}
