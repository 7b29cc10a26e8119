import { formatBytes, UNKNOWN } from '#basics/text/bytes.ts';
import { formatCount } from '#basics/text/count.ts';
import { META_GROUP } from '#broker/cluster/raft/model/raft-view.ts';
import type { Style } from '#cli/format/style.ts';
import { facts, table } from '#cli/format/table.ts';
import type { TargetServers } from '#features/target/model/servers.ts';

/**
 * Builds the output of `jetlab status --context --json`. It has the same fields as the lab's status. A field that the
 * remote servers do not report is `null`, and the field `unknown` gives the reason.
 */
export function remoteStatus(connection: string, reported: TargetServers) {
  const { at, groups, problem, servers } = reported;
  const meta = groups.find(({ id }) => id === META_GROUP);
  const nodes = allServers(reported).map(({ name, cluster, version, facts: own }) => ({
    name,
    cluster,
    version,
    answers: own !== null || (problem === null ? false : null),
    state: own && { at: 'ready' as const, since: own.startedAt },
    vitals: own && { cpuPercent: own.cpuPercent, memoryBytes: own.memoryBytes, connections: own.connections },
  }));
  const isWhole = nodes.every(({ answers }) => answers);
  const version = servers.find((server) => server.version !== null)?.version ?? null;
  return {
    connection,
    at,
    phase: problem !== null ? null : meta?.quorum.held === false ? 'no-quorum' : isWhole ? 'ready' : 'degraded',
    program: version === null ? null : { version },
    nodes,
    meta: { leader: meta?.leader ?? null },
    unknown: [
      ...(problem === null
        ? []
        : [{ fields: ['phase', 'meta', 'nodes'], reason: problem.message, help: problem.help }]),
      ...nodes.flatMap(({ name, answers }) =>
        answers === false
          ? [{ fields: [`nodes.${name}`], reason: `${name} does not answer.`, help: 'Start it if it is down.' }]
          : [],
      ),
      ...(problem === null && meta === undefined
        ? [{ fields: ['meta'], reason: 'No server tells of a meta group.', help: 'A single server has none.' }]
        : []),
    ],
  };
}

function formatMeta(meta: TargetServers['groups'][number] | undefined, style: Style): string {
  if (meta === undefined) return UNKNOWN;
  const { held, online, needed } = meta.quorum;
  const lost = held ? [] : [style.bad(`${online} of ${needed} servers that it needs`)];
  return [meta.leader ?? style.bad('none'), ...lost].join(', ');
}

/**
 * Returns all servers of the cluster. A server that is down is missing from `servers`, so it is taken from the meta
 * group's members, which the meta leader reports.
 */
function allServers({ servers, groups }: TargetServers): TargetServers['servers'] {
  const known = new Set(servers.map(({ name }) => name));
  const members = groups.find(({ id }) => id === META_GROUP)?.members ?? [];
  const missing = members.filter(({ node, role }) => role === 'offline' && !known.has(node));
  const all = [...servers, ...missing.map(({ node }) => ({ name: node, cluster: null, version: null, facts: null }))];
  return all.toSorted((a, b) => a.name.localeCompare(b.name, 'en'));
}

/** Formats the output of `jetlab status --context`: what the remote servers report, and why the rest is unknown. */
export function remoteStatusLines(connection: string, reported: TargetServers, style: Style): string[] {
  const { servers, groups, problem } = reported;
  const meta = groups.find(({ id }) => id === META_GROUP);
  const all = allServers(reported);
  const answering = servers.filter((server) => server.facts !== null).length;
  return [
    ...facts([
      ['connection', connection],
      ['servers', problem === null ? `${answering} of ${all.length} answer` : `${all.length} known`],
      ['meta leader', formatMeta(meta, style)],
    ]),
    '',
    ...table(
      [
        ...['SERVER', 'CLUSTER', 'VERSION', 'STATE'].map((title) => ({ title })),
        ...['CPU', 'MEMORY', 'CLIENTS'].map((title) => ({ title, align: 'right' as const })),
      ],
      all.map(({ name, cluster, version, facts: own }) => [
        style.strong(name),
        cluster ?? UNKNOWN,
        version ?? UNKNOWN,
        own ? style.good('answers') : problem === null ? style.bad('does not answer') : UNKNOWN,
        own ? `${Math.round(own.cpuPercent)}%` : UNKNOWN,
        formatBytes(own?.memoryBytes ?? null),
        formatCount(own?.connections ?? null),
      ]),
    ),
    ...(problem === null ? [] : ['', `This is only a part. ${problem.message}`, problem.help]),
  ];
}
