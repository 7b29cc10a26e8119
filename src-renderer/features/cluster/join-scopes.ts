import type { LabSite } from '#broker/cluster/lab/model/lab-shape.ts';
import type { JoinSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { siteTarget, type LinkTarget } from '#renderer/features/fault/index.ts';
import { formatRtt } from './link-view.ts';

/** A subset of the connections between two sites that can have its own faults. */
export interface JoinScope {
  id: string;
  label: string;
  detail?: string;
  /**
   * A note for the user on how the servers react to a fault on these connections; empty if the reaction is
   * unsurprising.
   */
  note: string;
  target: LinkTarget;
}

/**
 * Returns the choices of connections between two sites that a fault can be applied to: first all connections together,
 * then one choice per node (unless it is alone in its site), then each single connection.
 */
export function joinScopes(join: JoinSnapshot, sites: readonly LabSite[]): JoinScope[] {
  const { from, to, connections = [] } = join;
  const nodesAt = (site: string): readonly string[] => sites.find(({ name }) => name === site)?.nodes ?? [];
  const ofNodes = (own: string, other: string): JoinScope[] =>
    nodesAt(own).length === 1
      ? []
      : nodesAt(own).map((node) => ({
          id: `${node} ${other}`,
          label: `${node} – ${other}`,
          note:
            join.kind === 'gateway'
              ? `${node} sends over its own connection. Messages from ${other} still reach it through the other nodes of ${own}.`
              : `${other} keeps one connection. While it cannot reach ${node}, it connects to another node of ${own}.`,
          target: siteTarget(sites, node, other),
        }));
  return [
    { id: '', label: `All between ${from} and ${to}`, note: '', target: siteTarget(sites, from) },
    ...ofNodes(to, from),
    ...ofNodes(from, to),
    ...connections.map((connection) => ({
      id: `${connection.from}-${connection.to}`,
      label: `${connection.from} → ${connection.to}`,
      detail: formatRtt(connection.rttMs),
      note: `The servers use it now. When it is cut, ${connection.from} connects to another node, if there is one.`,
      target: siteTarget(sites, connection.from, connection.to),
    })),
  ];
}
