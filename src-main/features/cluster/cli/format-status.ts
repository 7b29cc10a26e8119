import { formatBytes, UNKNOWN } from '#basics/text/bytes.ts';
import { formatCount } from '#basics/text/count.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import type { LabPhase, LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { NodeSnapshot } from '#broker/cluster/lab/model/node.ts';
import type { Style } from '#cli/format/style.ts';
import { facts, table } from '#cli/format/table.ts';
import { pidOf, stateNote, describeState } from './format-node.ts';

const PHASES: Record<LabPhase, string> = {
  off: 'off',
  starting: 'starting',
  ready: 'ready',
  degraded: 'degraded',
  'no-quorum': 'no quorum',
  stopping: 'stopping',
  failed: 'failed',
};

/** Formats the output of `jetlab status`: facts about the lab, then a line for each node. */
export function statusLines(
  lab: LabSnapshot,
  workspace: string,
  style: Style,
  rules?: { limits: string | null; hasCallout: boolean },
): string[] {
  const up = lab.nodes.filter((node) => node.state.at === 'ready').length;
  const lines = facts([
    ['lab', `${formatPhase(lab.phase, style)}, ${up} of ${lab.nodes.length} nodes ready`],
    ['meta leader', describeMeta(lab)],
    ['server', describeServer(lab)],
    ['store', lab.persistence],
    ...(rules?.limits ? [['limits', rules.limits] as const] : []),
    ...(rules?.hasCallout ? [['logins', 'auth callout: see `jetlab access callout`'] as const] : []),
    ['workspace', workspace],
  ]);
  lines.push('', ...nodeTable(lab.nodes, lab.at, style));
  if (lab.failure) lines.push('', style.bad(lab.failure.message), lab.failure.help);
  if (lab.ports.moved) lines.push('', formatMoved(lab.ports));
  for (const { id, text } of lab.notices) if (id !== 'ports-moved') lines.push('', text);
  return lines;
}

export function formatPhase(phase: LabPhase, style: Style): string {
  const word = PHASES[phase];
  if (phase === 'ready') return style.good(word);
  return phase === 'no-quorum' || phase === 'failed' ? style.bad(word) : style.late(word);
}

/** Explains why the lab does not use its usual ports. */
export function formatMoved(ports: LabSnapshot['ports']): string {
  const { moved, base } = ports;
  if (moved === null) return '';
  const holder = moved.holder === null ? 'another program' : moved.holder;
  return `Port ${moved.port} is in use by ${holder}, so the lab uses the ports from ${base}.`;
}

function describeMeta(lab: LabSnapshot): string {
  const { leader, term, since } = lab.meta;
  if (leader === null) return lab.nodes.length === 1 ? 'none, a single server needs none' : 'none, electing';
  const facts = [term === null ? null : `term ${term}`, since === null ? null : `for ${formatUptime(lab.at - since)}`];
  return `${leader} (${facts.filter((fact) => fact !== null).join(', ')})`.replace(' ()', '');
}

function describeServer(lab: LabSnapshot): string {
  if (!lab.program) return UNKNOWN;
  const versions = Map.groupBy(lab.nodes, ({ vitals }) => vitals?.version);
  versions.delete(undefined);
  if (versions.size > 1) {
    const each = [...versions].map(
      ([version, nodes]) => `${version} on ${nodes.map(({ name }) => name).join(' and ')}`,
    );
    return `nats-server ${each.join(', ')}`;
  }
  return `nats-server ${lab.program.version}, ${lab.program.source} (${lab.program.verification})`;
}

function nodeTable(nodes: readonly NodeSnapshot[], now: number, style: Style): string[] {
  return table(
    [
      { title: 'NODE' },
      { title: 'STATE' },
      { title: 'SINCE' },
      { title: 'PID', align: 'right' },
      { title: 'CLIENT', align: 'right' },
      { title: 'MONITOR', align: 'right' },
      { title: 'CPU', align: 'right' },
      { title: 'MEMORY', align: 'right' },
      { title: 'MSGS/S', align: 'right' },
      { title: 'STORED', align: 'right' },
      { title: '' },
    ],
    nodes.map(({ name, state, ports, vitals }) => [
      style.strong(name),
      describeState(state, style),
      formatUptime(now - state.since),
      String(pidOf(state) ?? UNKNOWN),
      String(ports.client),
      String(ports.monitor),
      vitals ? `${Math.round(vitals.cpuPercent)}%` : UNKNOWN,
      formatBytes(vitals?.memoryBytes ?? null),
      formatCount(vitals ? Math.round(vitals.messagesPerSecond) : null),
      formatBytes(vitals?.storedBytes ?? null),
      style.faint(stateNote(state, now)),
    ]),
  );
}
