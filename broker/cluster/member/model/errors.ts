import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  /** A change of the lab's nodes or replicas was refused before it began. */
  'member-change-impossible': (d: { change: string; reason: string; wayOut: string }) => ({
    message: `${d.change} is not possible: ${d.reason}.`,
    help: d.wayOut,
  }),
  /**
   * The change would now lose data that its preview did not show, because the lab has changed since. The user has not
   * agreed to that loss.
   */
  'member-preview-outdated': (d: { change: string; label: string }) => ({
    message: `${d.change} would now lose data of ${d.label}. The preview did not show that.`,
    help: 'Nothing was changed. Read the new preview before you try again.',
  }),
  'member-change-running': (d: { running: string }) => ({
    message: `The members of the lab cannot change while ${d.running} is running.`,
    help: 'Wait until it has ended.',
  }),
  /** A change of the lab's nodes or replicas began but could not be finished. */
  'member-change-failed': (d: { change: string; reason: string; wayOut: string }) => ({
    message: `${d.change} was not finished: ${d.reason}.`,
    help: d.wayOut,
  }),
};

/** Creates an error about a change of the lab's members. */
export const memberError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    member: typeof catalogue;
  }
}
