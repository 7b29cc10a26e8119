import type { LabSite } from '#broker/cluster/lab/model/lab-shape.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { ActionMenu, menuEntry, type ActionTools } from '#renderer/actions/index.ts';
import { pointMark } from '#renderer/state/points.ts';
import type { World } from '#renderer/state/world.ts';
import { Button } from '#renderer/ui/Button.tsx';
import type { MenuGroup } from '#renderer/ui/Menu.tsx';
import styles from './faults.module.css';
import { cutLink } from './link-actions.ts';
import { siteTarget } from './link-target.ts';
import { hubOnly, isolateNode, splitAll } from './node-fault-actions.ts';

interface Shown {
  nodes: readonly NodeName[];
  sites: readonly LabSite[];
}

/** The menu of network partitions. It is the alternative to drawing a line across links in the topology view. */
export function SplitMenu(shown: Shown) {
  return (
    <ActionMenu label="Split" placement="bottom end" groups={(tools) => groupsOf(shown, tools)}>
      <Button icon="split" className={styles.split} aria-label="Split the cluster" {...pointMark('cluster.split')}>
        <span className={styles.splitWord}>Split</span>
      </Button>
    </ActionMenu>
  );
}

function groupsOf({ nodes, sites }: Shown, tools: ActionTools): MenuGroup[] {
  // Offer one entry per site, which cuts that site off. Cutting off the first region separates all sites.
  const whole = sites.map(({ name }) => {
    return { ...menuEntry(cutLink, { target: siteTarget(sites, name) }, tools), id: `site ${name}` };
  });
  const edges = sites.flatMap(({ kind, nodes: own }) => (kind === 'edge' ? own : []));
  const singleNodes = nodes
    .filter((node) => !edges.includes(node))
    .map((node) => {
      const entry = menuEntry(isolateNode, { node }, tools);
      return { ...entry, id: `isolate ${node}`, detail: entry.detail ?? ledBy(node, tools.world) };
    });
  const hubs = nodes.map((node) => ({ ...menuEntry(hubOnly, { node }, tools), id: `hub ${node}` }));
  const all = { ...menuEntry(splitAll, null, tools), label: 'Isolate every node' };
  return [
    ...(sites.length === 0 ? [] : [{ heading: 'Split the sites', entries: whole }]),
    { heading: 'Split the cluster', entries: [...singleNodes, all] },
    ...(sites.length === 0 ? [{ heading: 'Connect through one node', entries: hubs }] : []),
  ];
}

/** Names the groups that a node leads, which helps users choose the node to cut off. */
function ledBy(node: NodeName, { groups = [] }: World): string | undefined {
  const led = groups.filter(({ kind, leader }) => kind !== 'consumer' && leader === node).map(({ label }) => label);
  return led.length === 0 ? undefined : `leads ${led.slice(0, 2).join(', ')}${led.length > 2 ? ', …' : ''}`;
}
