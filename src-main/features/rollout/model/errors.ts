import { defineErrors } from '#basics/errors/errors.ts';
import { formatRestore } from './apply/restore-text.ts';

const catalogue = {
  'programs-unseen': (d: { isLab: boolean }) => ({
    message: d.isLab
      ? 'The call log is off, so Jetlab does not see what programs do.'
      : 'Jetlab sees what programs do only on the lab.',
    help: d.isLab ? 'Switch it on with `jetlab calls --record on`, or in the Settings.' : 'Run them against the lab.',
  }),
  'design-idle': (d: { id: string }) => ({
    message: `No subject of ${d.id} has a rate, so there is nothing to publish.`,
    help: 'Give at least one subject a rate.',
  }),
  'design-messages-gone': (d: { stream: string; snapshot: string | null }) => ({
    message: `${d.stream} has its old configuration again, but not the messages that the step has deleted.`,
    help:
      d.snapshot === null
        ? 'Jetlab had no snapshot of this stream. The list of steps said so before you applied the design.'
        : formatRestore(d.stream, d.snapshot),
  }),
  'design-stream-in-use': (d: { stream: string }) => ({
    message: `The new stream ${d.stream} stays with its consumers, because it has already stored messages.`,
    help: 'Correct the design and apply it again, or take the apply back.',
  }),
  'steps-changed': (_: Record<never, never>) => ({
    message: 'The cluster has changed since the steps were planned.',
    help: 'Nothing was changed. Look at the steps again, then repeat this.',
  }),
  'simulation-running': (_: Record<never, never>) => ({
    message: 'A simulation is already running.',
    help: 'Stop it first, then start the new one.',
  }),
  'apply-interrupted': (_: Record<never, never>) => ({
    message: 'Jetlab ended during this step, so it does not know whether the servers did it.',
    help: 'Apply the design again to finish, or take this apply back.',
  }),
  'applied-unknown': (d: { id: string }) => ({
    message: `Jetlab has no record of the apply ${d.id}.`,
    help: 'It keeps the last 100. `jetlab design history` lists them.',
  }),
  'rename-refused': (d: { from: string; to: string; reasons: string[] }) => ({
    message: `Jetlab does not rename ${d.from} to ${d.to} now. ${d.reasons.join(' ')}`,
    help: 'Nothing was changed. Correct this first, so that no message is lost.',
  }),
  'rename-under-way': (d: { from: string; to: string }) => ({
    message: `This would end the mapping of ${d.from}, which is being renamed to ${d.to}. Messages on ${d.from} would be lost.`,
    help: 'Nothing was changed. First go on with the rename, or take it back.',
  }),
  'subject-renamed': (d: { stream: string; subject: string; now: string; from: string; to: string }) => ({
    message: `${d.stream} would get no message on ${d.subject}: ${d.from} is being renamed to ${d.to}.`,
    help: `Nothing was changed. Use ${d.now}, or first take the rename back.`,
  }),
  'rehearsal-running': (_: Record<never, never>) => ({
    message: 'A rehearsal of a rename is already running.',
    help: 'Wait for its end, or stop it.',
  }),
};

/** Creates an error about applying a design, renaming subjects or simulating traffic. */
export const rolloutError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    rollout: typeof catalogue;
  }
}
