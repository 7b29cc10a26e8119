import { formatCountOf } from '#basics/text/count.ts';
import type { RenamePhase } from './phases.ts';
import type { Renaming } from './renaming.ts';

interface PhaseLabels {
  title: string;
  /** Describes what the servers do after the phase, and what applications can then do. */
  about(renaming: Renaming): string;
}

export const PHASE_LABELS: Record<RenamePhase, PhaseLabels> = {
  accept: {
    title: 'Accept both names',
    about: ({ to }) => `Streams, consumers and users accept ${to} too. Nothing changes for applications.`,
  },
  map: {
    title: 'Map the old name',
    about: ({ from, to }) =>
      `Each message on ${from} gets its new name below ${to}, whoever publishes it. Applications can now move, one by one.`,
  },
  move: {
    title: 'Move the consumers',
    about: ({ to }) =>
      `Durable consumers filter on ${to} only. Before that, they have read every message with an old name.`,
  },
  end: {
    title: 'End the old name',
    about: ({ from }) => `The mapping ends. Nobody gets or stores a message on ${from} any more.`,
  },
};

/**
 * Returns the sentence that explains why comparing a design with the cluster does not report its old subject names as
 * differences.
 */
export function followedText({ from, to, next }: Renaming & { next: RenamePhase | null }): string {
  return next === null
    ? `${from} was renamed to ${to}, but the design still has old names. An apply keeps the new ones.`
    : `${from} is being renamed to ${to}. An apply keeps that: the design is compared with the names that this phase needs. Next phase: ${PHASE_LABELS[next].title}.`;
}

/** Returns the remark that a rehearsal shows if its publishers had to resend messages. */
export function repeatedText(repeated: number): string {
  return `Publishers had no ack ${formatCountOf(repeated, 'time')} and sent the message again. The stream keeps one of them, but a subscriber can get both.`;
}
