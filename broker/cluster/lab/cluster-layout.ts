import type { PortBlock } from '../ports/model/port-block.ts';
import { labError } from './model/errors.ts';
import type { LabSite } from './model/lab-shape.ts';
import type { NodeName, NodePorts } from './model/node.ts';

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
