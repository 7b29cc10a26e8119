import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseConf, type ConfNode } from '#basics/nats/server-config/parse-conf.ts';
import { LabShape, LabSize } from '#broker/cluster/lab/model/lab-shape.ts';
import { compareNodes } from '#broker/cluster/lab/model/node-name.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';

/**
 * Reads the lab's topology from the nats-server.conf files that these nodes last ran with. `null` if the files do not
 * show it.
 */
export function readLastShape(lab: string, nodes: readonly NodeName[]): LabShape | null {
  const configs = nodes.toSorted().map((node) => readConfig(join(lab, node, 'nats-server.conf')));
  if (configs.includes(null)) return null;
  const edges = configs.filter((config) => valueAt(config, 'leafnodes', 'remotes') !== null);
  const members = configs.filter((config) => !edges.includes(config));
  const regions = Map.groupBy(members, (config) => textAt(config, 'cluster', 'name'));
  const joined = {
    regions: [...regions].map(([name, { length }]) => ({ name, nodes: length })),
    edges: edges.map((config) => textAt(config, 'jetstream', 'domain')),
  };
  return LabShape.safeParse(edges.length === 0 && regions.size === 1 ? oneCluster(nodes) : joined).data ?? null;
}

/**
 * Returns the shape of a lab with one cluster: the number of nodes, or the list of members if some were added or
 * removed. The members get their slots in name order, which is safe because a node's stored data does not depend on its
 * ports.
 */
function oneCluster(nodes: readonly NodeName[]): unknown {
  const names = nodes.toSorted(compareNodes);
  const lastNumber = Number(names.at(-1)?.slice(1));
  if (lastNumber === names.length && LabSize.safeParse(lastNumber).success) return lastNumber;
  const members = names.map((name, slot) => ({ name, slot, clientSlots: [slot], replaces: [] }));
  return { founded: names.length < 5 ? 3 : 5, members, lastNumber };
}

/**
 * Parses a node's nats-server.conf. Leaves out the lines that the user has added, because a `leafnodes` block there
 * would make the node look like an edge.
 */
function readConfig(path: string): ConfNode | null {
  try {
    const config = parseConf(readFileSync(path, 'utf8').split('\n# Your additions\n')[0] ?? '');
    return 'offset' in config ? null : config;
  } catch {
    return null;
  }
}

function valueAt(node: ConfNode | null, ...path: string[]): ConfNode | null {
  return path.reduce(
    (map, name) => (map?.kind === 'map' ? (map.entries.find(({ key }) => key === name)?.value ?? null) : null),
    node,
  );
}

function textAt(node: ConfNode | null, ...path: string[]): string | null {
  const value = valueAt(node, ...path);
  return value?.kind === 'text' ? value.value : null;
}
