import { formatClockMs, formatLength } from '#basics/text/elapsed.ts';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';

/** Formats a fault and when it ends. */
export function injectionLines(injection: Injection): string[] {
  const { id, title, boundMs, endedAt, undo, nodes } = injection;
  if (endedAt !== null) return [`Fault ${id}: ${title}. It has already ended.`];
  const end =
    boundMs === null
      ? undo === 'one-way' && nodes.length > 0
        ? 'It ends when the nodes are running again.'
        : ''
      : `It ends by itself after ${formatLength(boundMs)}.`;
  return [`Fault ${id}: ${title}. ${end}`.trimEnd()];
}

/** Formats the proof of a fault. Empty while the proof is pending. */
export function proofLine({ proof }: Injection, style: Style): string[] {
  switch (proof.state) {
    case 'pending':
      return [];
    case 'proved':
      return [`${style.good('proved')} after ${formatLength(proof.tookMs)}. ${proof.evidence}`];
    case 'unproved':
      return [`${style.late('not proved')}. Seen: ${proof.evidence}`];
  }
}

/** Formats the output of `jetlab fault list`. */
export function injectionTable(injections: readonly Injection[], now: number, style: Style): string[] {
  if (injections.length === 0) return ['There are no active faults.'];
  return table(
    [{ title: 'ID' }, { title: 'FAULT' }, { title: 'SINCE' }, { title: 'PROOF' }, { title: 'END' }, { title: 'BY' }],
    injections.map((injection) => [
      injection.id,
      style.strong(injection.title),
      formatClockMs(injection.startedAt),
      formatProof(injection, style),
      formatEnd(injection, now),
      injection.by,
    ]),
  );
}

export function clearedLines(cleared: readonly Injection[]): string[] {
  if (cleared.length === 0) return ['There were no active faults.'];
  return cleared.map(({ id, title }) => `Cleared ${id}: ${title}.`);
}

function formatProof({ proof }: Injection, style: Style): string {
  if (proof.state === 'proved') return style.good('proved');
  return style.late(proof.state === 'pending' ? 'pending' : 'not proved');
}

function formatHealed({ healed }: Injection): string {
  switch (healed?.state) {
    case undefined:
      return '';
    case 'pending':
      return 'checking recovery';
    case 'proved':
      return 'recovery proved';
    case 'unproved':
      return 'recovery not proved';
  }
}

const ENDED: Record<NonNullable<Injection['endedBy']>, string> = {
  you: 'cleared',
  'clear-all': 'cleared with all',
  bound: 'ended by itself',
  replaced: 'replaced',
  lab: 'over',
};

function formatEnd(injection: Injection, now: number): string {
  const { endedAt, endedBy, startedAt, boundMs, nodes } = injection;
  if (endedAt !== null) {
    const ended = `${endedBy === null ? 'over' : ENDED[endedBy]} after ${formatLength(endedAt - startedAt)}`;
    return [ended, formatHealed(injection)].filter((word) => word !== '').join(', ');
  }
  if (boundMs === null && nodes.length === 0) return 'at its proof';
  if (boundMs === null) return 'when the nodes run again';
  return `ends in ${formatLength(Math.max(0, startedAt + boundMs - now))}`;
}
