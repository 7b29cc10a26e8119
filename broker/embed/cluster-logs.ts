import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { compareNodes, isNodeName } from '#broker/cluster/lab/model/node-name.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { parseLogLine, type ParsedLine } from '#broker/cluster/server/log-line.ts';

/** The lines that each server has logged. */
export type ClusterLogs = ReadonlyMap<NodeName, string[]>;

/** Reads the logs of every node that the cluster in this folder has had, also of removed ones. */
export async function readLogs(dir: string): Promise<ClusterLogs> {
  const read = async (node: NodeName): Promise<[NodeName, string[]]> => {
    const file = join(dir, node, 'nats.log');
    const [old, text] = await Promise.all([`${file}.1`, file].map((path) => readFile(path, 'utf8').catch(() => '')));
    return [node, `${old}${text}`.split('\n').filter((line) => line !== '')];
  };
  const nodes = (await readdir(dir).catch(() => [])).filter(isNodeName).sort(compareNodes);
  return new Map(await Promise.all(nodes.map(read)));
}

/** The lines of all servers in the order of their times, each with the name of its node. */
export function mergeLogs(logs: ClusterLogs): string {
  const lines = [...logs].flatMap(([name, own]) => {
    let parsed: ParsedLine | null = null;
    return own.map((line) => ({ line: `${name} ${line}`, at: (parsed = parseLogLine(line, 0, parsed)).at }));
  });
  return lines
    .toSorted((a, b) => a.at - b.at)
    .map(({ line }) => line)
    .join('\n');
}
