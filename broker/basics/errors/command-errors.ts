import { shellWord } from '../text/shell-word.ts';
import { defineErrors } from './errors.ts';

const catalogue = {
  'loss-unconfirmed': (d: { effect: string; expected: string }) => ({
    message: d.effect,
    help: `Nothing was changed. To accept that, add --confirm ${shellWord(d.expected)} to the command.`,
  }),
  'confirmation-mismatch': (d: { expected: string; isMissing?: boolean }) =>
    d.isMissing
      ? {
          message: 'This deletes stored data, so you must confirm it.',
          help: `Add --confirm ${d.expected.includes(' ') ? `"${d.expected}"` : d.expected} to the command. Nothing was changed.`,
        }
      : {
          message: `The name that you typed is not ${d.expected}.`,
          help: 'Type the name exactly as it is shown. Nothing was changed.',
        },
  'bad-input': (d: { name: string; issues: string[] }) => ({
    message: `${d.name} got input that is not valid: ${d.issues.join('; ')}.`,
    help: 'Correct these fields and try again.',
  }),
  'unknown-command': (d: { name: string }) => ({
    message: `There is no command ${d.name}.`,
    help: 'The window and the lab may have different versions. Restart both.',
  }),
  'connection-unknown': (d: { id: string }) => ({
    message: `There is no connection ${d.id}.`,
    help: 'Open Connect > Other clusters, or run `jetlab connection list`. Both list every connection.',
  }),
  'request-too-large': (d: { name: string; bytes: number; limit: number }) => ({
    message: `The request ${d.name} has ${Math.ceil(d.bytes / 1e6)} MB. Jetlab accepts at most ${d.limit / 1e6} MB at once.`,
    help: 'Nothing was sent. Send less at once, or put large data into an object store.',
  }),
  'host-disconnected': (_: Record<never, never>) => ({
    message: 'The connection to Jetlab was lost before it answered. The action may still have taken effect.',
    help: 'If Jetlab has ended, start it again, in a terminal with `jetlab up`. Check the result before you try again.',
  }),
  'not-allowed': (d: { reason: string; wayOut: string }) => ({ message: `Refused: ${d.reason}.`, help: d.wayOut }),
  unexpected: (d: { name: string; text: string }) => ({
    message: `${d.name} failed unexpectedly: ${d.text}`,
    help: 'This is a bug in Jetlab. The log of Jetlab has the details.',
  }),
};

/** Creates one of the general errors, which any command can throw. */
export const commandError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    command: typeof catalogue;
  }
}
