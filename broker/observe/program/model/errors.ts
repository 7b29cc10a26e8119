import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'not-repeated': (d: { reason: string; wayOut: string }) => ({
    message: `Jetlab cannot deliver it again. ${d.reason}`,
    help: d.wayOut,
  }),
  'streams-unread': (d: { reasons: string[] }) => ({
    message: `There is no verdict. ${d.reasons.join(' ')}`,
    help: 'End the faults, and ask again when the streams have their leaders.',
  }),
};

/** Creates an error about observed programs. */
export const programError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    program: typeof catalogue;
  }
}
