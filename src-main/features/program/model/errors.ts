import { defineErrors } from '#basics/errors/errors.ts';
import { formatFew } from '#basics/text/count.ts';

const catalogue = {
  'call-unknown': (d: { id: number }) => ({
    message: `The call log has no call ${d.id}.`,
    help: 'It drops the oldest calls when it is full, and all of them when the lab stops.',
  }),
  'caller-unknown': (d: { name: string; known: string[] }) => ({
    message: `The call log has no program ${d.name}.`,
    help:
      d.known.length === 0 ? 'No program has connected since the lab started.' : `It has ${formatFew(d.known, 10)}.`,
  }),
  'caller-named': (d: { name: string }) => ({
    message: `${d.name} has the name that it gave its connection.`,
    help: 'Change the option `name` where it connects. Only a connection without a name can be given one here.',
  }),
  'caller-name-reserved': (d: { name: string }) => ({
    message: `${d.name} cannot be the name of a program.`,
    help: 'Names that begin with "jetlab-" or "unnamed " are Jetlab\'s own. Choose another.',
  }),
  'program-not-in-project': (d: { name: string; known: string[] }) => ({
    message: `The project has no program ${d.name}.`,
    help:
      d.known.length === 0
        ? 'List your programs under `programs` in jetlab.yaml.'
        : `It has ${formatFew(d.known, 10)}.`,
  }),
  'program-not-started': (d: { name: string; reason: string; wayOut: string }) => ({
    message: `Jetlab has not started ${d.name}: ${d.reason}.`,
    help: d.wayOut,
  }),
  'call-log-off': (_: object) => ({
    message: 'The call log is switched off.',
    help: 'Switch it on with `jetlab calls --record on`, or in Settings.',
  }),
};

/** Creates an error about the call log, or about a program of the project. */
export const callError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    call: typeof catalogue;
  }
}
