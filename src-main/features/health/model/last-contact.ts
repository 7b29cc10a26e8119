import type { View } from './view.ts';

/** How long ago any Raft leader last heard from a server. */
export interface Contact {
  agoMs: number;
  /** Whether `agoMs` is only a minimum, because no leader has heard from the server since being elected. */
  isLowerBound: boolean;
  /** The id by which the Raft groups know the server. */
  peer: string;
}

/**
 * Returns the most recent contact that any leader has had with a server; `null` if no leader reports a time. Only a
 * leader reports `active`, the time since its last contact with a member. A new leader reports 0 for a member from
 * which it has not heard yet.
 */
export function lastContact(node: string, { nodes, streams }: View): Contact | null {
  const reports = [
    ...nodes.flatMap(({ name, jsz }) =>
      jsz?.meta_cluster?.leader === name ? { replicas: jsz.meta_cluster.replicas, ledMs: Number.NaN } : [],
    ),
    ...streams.flatMap(({ detail, reportedAt }) =>
      detail?.cluster
        ? { replicas: detail.cluster.replicas, ledMs: reportedAt - Date.parse(detail.cluster.leader_since ?? '') }
        : [],
    ),
  ];
  const contacts = reports.flatMap(({ replicas, ledMs }) =>
    replicas
      .filter(({ name }) => name === node)
      .map(({ active, current, peer }): Contact => {
        const isLowerBound = active <= 0 && !current;
        return { agoMs: isLowerBound ? ledMs : active / 1e6, isLowerBound, peer };
      }),
  );
  const byAge = contacts.filter(({ agoMs }) => !Number.isNaN(agoMs)).toSorted((a, b) => a.agoMs - b.agoMs);
  return byAge.find(({ isLowerBound }) => !isLowerBound) ?? byAge.at(-1) ?? null;
}
