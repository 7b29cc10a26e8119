import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'program-unknown': (d: { name: string; known: string[] }) => ({
    message: `No program with the name ${d.name} has connected to the lab.`,
    help:
      d.known.length === 0
        ? 'Start it first. Jetlab knows a program by the name of its connection, and cannot read connections that use TLS.'
        : `The lab knows ${d.known.slice(0, 10).join(', ')}. A program has the name that it gives its connection.`,
  }),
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
