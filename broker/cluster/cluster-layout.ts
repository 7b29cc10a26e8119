import { labError } from '#domain/lab/errors.ts';
import type { LabSite } from '#domain/lab/lab-shape.ts';
import type { NodeName, NodePorts } from '#domain/lab/node.ts';
import type { PortBlock } from '#domain/lab/port-block.ts';

/** The nodes of a cluster at one moment, with their sites and ports. */
export interface ClusterLayout {
  nodes: readonly NodeName[];
  sites: readonly LabSite[];
  block: PortBlock;
}

/** @throws JetlabError `node-unknown` */
export function portsIn(block: PortBlock, node: NodeName): NodePorts {
  const ports = block.nodes[node];
  if (ports === undefined) throw labError('node-unknown', { node, known: Object.keys(block.nodes) });
  return ports;
}
