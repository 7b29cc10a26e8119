import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'program-not-tried': (d: { reason: string; wayOut: string }) => ({
    message: `Jetlab cannot try this program. ${d.reason}`,
    help: d.wayOut,
  }),
};

/** Creates an error about `jetlab try`. */
export const trialError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    trial: typeof catalogue;
  }
}
