import { compareVersions } from '#basics/nats/config-field.ts';
import type { NodeName, NodeSnapshot } from '#broker/cluster/lab/model/node.ts';

/** The versions that the running nodes report, oldest first, with their nodes. */
export function runningVersions(nodes: readonly NodeSnapshot[]): { version: string; nodes: NodeName[] }[] {
  const known = nodes.flatMap(({ name, vitals }) => (vitals ? [{ name, version: vitals.version }] : []));
  return [...Map.groupBy(known, ({ version }) => version)]
    .map(([version, those]) => ({ version, nodes: those.map(({ name }) => name) }))
    .toSorted((a, b) => compareVersions(a.version, b.version));
}
