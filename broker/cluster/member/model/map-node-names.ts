import type { LabSnapshot } from '../../lab/model/lab.ts';

/**
 * Adapts the node names in a lesson or an experiment to a lab whose nodes were added or removed. Such a file assumes
 * the names n1, n2 and so on. The name of a removed node is mapped to a node that joined later. If the file itself adds
 * a node, the name that the file uses for that node (n4 in a lab of three) is mapped to the name that the node will
 * really get.
 */
export function mapNodeNames<T>(file: T, lab: Pick<LabSnapshot, 'nodes' | 'changed'>): T {
  if (lab.changed === undefined) return file;
  const nodes = lab.nodes.toSorted((a, b) => a.ports.client - b.ports.client).map(({ name }) => name);
  const nextNumber = /"do":"node\.(?:add|replace)"/.test(JSON.stringify(file)) ? lab.changed.lastNumber + 1 : null;
  const usual = nodes.map((_, i) => `n${i + 1}`);
  const later = nodes.filter((node) => !usual.includes(node));
  const names = new Map(usual.filter((name) => !nodes.includes(name)).map((name, i) => [name, later[i] ?? name]));
  const nameInLab = (name: string): string => {
    const beyond = Number(name.slice(1)) - nodes.length - 1;
    return beyond >= 0 && nextNumber !== null ? `n${nextNumber + beyond}` : (names.get(name) ?? name);
  };
  const rename = (value: unknown): unknown => {
    if (typeof value === 'string') return value.replaceAll(/(?<![\w.$-])n[1-9](?![\w-]|\.\w)/g, nameInLab);
    if (Array.isArray(value)) return value.map(rename);
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, rename(inner)]));
  };
  return rename(file) as T;
}
