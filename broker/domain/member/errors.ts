import { defineErrors } from '#domain/errors.ts';

const catalogue = {
  /** The change was refused before anything happened. */
  'member-change-impossible': (d: { change: string; reason: string; wayOut: string }) => ({
    message: `${d.change} is not possible: ${d.reason}.`,
    help: d.wayOut,
  }),
  'member-change-running': (d: { running: string }) => ({
    message: `The members of the lab cannot change while ${d.running} is running.`,
    help: 'Wait until it has ended.',
  }),
  /** The change has begun, and was left half done. */
  'member-change-failed': (d: { change: string; reason: string; wayOut: string }) => ({
    message: `${d.change} was not finished: ${d.reason}.`,
    help: d.wayOut,
  }),
};

/** Creates an error about a change of the lab's members. */
export const memberError = defineErrors(catalogue);

declare module '#domain/errors.ts' {
  interface Catalogues {
    member: typeof catalogue;
  }
}
