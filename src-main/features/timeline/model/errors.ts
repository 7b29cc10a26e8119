import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'event-unknown': (d: { id: number }) => ({
    message: `There is no event ${d.id} on the timeline.`,
    help: 'The timeline keeps the newest 200,000 events.',
  }),
};

/** Creates an error about the timeline. */
export const timelineError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    timeline: typeof catalogue;
  }
}
