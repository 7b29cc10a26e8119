import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'lab-busy': (d: { action: string; what: string }) => ({
    message: `${d.action} has to stop the lab, but ${d.what} is still running.`,
    help: 'Wait until it ends, or stop it. Then try again. Nothing was changed.',
  }),
  'lab-state-unknown': (d: { id: string }) => ({
    message: `There is no lab state ${d.id}.`,
    help: '`jetlab state list` and the Cluster menu list the lab states.',
  }),
  'lab-state-exists': (d: { name: string }) => ({
    message: `A lab state named “${d.name}” already exists.`,
    help: 'Choose another name, or remove the existing one first.',
  }),
  'lab-state-too-large': (d: {
    what: string;
    needed: string;
    room: string;
    where: 'budget' | 'disk';
    reserve: string;
  }) => ({
    message:
      d.where === 'disk'
        ? `${d.what} needs ${d.needed}, and Jetlab leaves ${d.reserve} for the lab, but the disk has only ${d.room}.`
        : `${d.what} needs ${d.needed}, but the limit for lab states leaves only ${d.room}.`,
    help: d.where === 'disk' ? 'Free disk space, then try again.' : 'Remove lab states that you no longer need.',
  }),
  'lab-state-cancelled': (d: { name: string }) => ({
    message: `The work on “${d.name}” was cancelled.`,
    help: 'The lab is as it was before.',
  }),
  'lab-state-not-restored': (d: { name: string; reason: string }) => ({
    message: `Jetlab could not restore “${d.name}”: ${d.reason}`,
    help: 'The lab has its earlier data again. If a node did not start, read its log.',
  }),
};

/** Creates an error about saved states. */
export const labStateError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    labState: typeof catalogue;
  }
}
