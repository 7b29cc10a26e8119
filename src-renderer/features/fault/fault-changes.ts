import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import { length } from '#renderer/ui/times.ts';

/**
 * Compares two snapshots of the faults, and returns sentences for a screen reader. They announce that a fault began,
 * was proved, could not be proved, or ended.
 */
export function faultChanges(before: readonly Injection[], after: readonly Injection[]): string[] {
  return after.flatMap((item) => {
    const old = before.find((earlier) => earlier.id === item.id);
    if (!old) return item.endedAt === null ? [`Fault set: ${item.title}.`, ...formatProof(item)] : [];
    const proof = old.proof.state === item.proof.state ? [] : formatProof(item);
    const end = old.endedAt === null && item.endedAt !== null ? [formatEnd(item)] : [];
    return [...proof, ...end, ...(old.healed?.state === item.healed?.state ? [] : formatHealed(item))];
  });
}

function formatProof({ title, proof }: Injection): string[] {
  if (proof.state === 'pending') return [];
  if (proof.state === 'unproved') return [`Fault not proved: ${title}. ${proof.evidence}`];
  return [`Fault proved${proof.tookMs === null ? '' : ` after ${length(proof.tookMs)}`}: ${title}.`];
}

function formatHealed({ title, healed }: Injection): string[] {
  if (healed?.state === 'proved') return [`Recovered from fault: ${title}. ${healed.evidence}`];
  return healed?.state === 'unproved' ? [`Recovery not proved: ${title}. ${healed.evidence}`] : [];
}

function formatEnd({ title, endedBy }: Injection): string {
  if (endedBy === 'bound') return `Fault ended automatically: ${title}.`;
  return endedBy === 'replaced' ? `Fault replaced: ${title}.` : `Fault ended: ${title}.`;
}
