import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'load-already-running': (d: { stream: string }) => ({
    message: `A load is already running on ${d.stream}.`,
    help: 'Stop it first, then start the new one.',
  }),
  'load-not-running': (_: Record<never, never>) => ({
    message: 'No load is running.',
    help: 'Start a load on a stream first.',
  }),
};

/** Creates an error about load runs. */
export const loadError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    load: typeof catalogue;
  }
}
