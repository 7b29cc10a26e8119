import { formatExactLength } from '#basics/text/elapsed.ts';
import type { Style } from '#cli/format/style.ts';
import type { Election } from '../model/observed.ts';
import type { ElectionStep } from '../model/steps.ts';

/** Converts a group id such as `stream/ORDERS` to its display name: "ORDERS", "ORDERS/billing", "meta". */
export function labelOf(group: string): string {
  return group.split('/').slice(1).join('/') || group;
}

/**
 * Formats the output of `jetlab election`: the winner, then each step with its time and the Raft rule that explains it.
 */
export function electionLines(election: Election, steps: readonly ElectionStep[], style: Style): string[] {
  const { won, group, missed, omitted } = election;
  const first = steps[0]?.at ?? 0;
  const result = won
    ? `${won.leader} leads ${labelOf(group)} in term ${won.term}.`
    : `${labelOf(group)} has elected no leader.`;
  const lines = steps.flatMap(({ at, kind, sentence, why, isOrderKnown }, i) => [
    `${(kind === 'open' ? '' : `+${formatExactLength(at - first)}`).padStart(9)}  ${sentence}`,
    ...(isOrderKnown
      ? []
      : [`${' '.repeat(11)}${style.late(`Steps ${i} and ${i + 1} may have been the other way round.`)}`]),
    ...(why === null ? [] : [`${' '.repeat(11)}${style.faint(why)}`]),
  ]);
  return [
    style.strong(result),
    '',
    ...lines,
    ...(omitted === 0 ? [] : ['', `${omitted} earlier messages are left out.`]),
    ...(missed.length === 0 ? [] : ['', style.late(`Jetlab may have missed votes for ${missed.join(', ')}.`)]),
  ];
}
