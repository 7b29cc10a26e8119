import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'experiment-unknown': (d: { what: string }) => ({
    message: `There is no ${d.what}.`,
    help: '`jetlab experiment list` shows all experiments and their runs.',
  }),
  'recording-unknown': (d: { recording: string }) => ({
    message: `There is no recording ${d.recording}.`,
    help: 'Somebody removed it, or Jetlab deleted it to make room for newer ones. Look at the list of recordings.',
  }),
  'moment-not-recorded': (d: { time: number }) => ({
    message: `No recording covers ${new Date(d.time).toISOString()}.`,
    help: 'Choose a time inside a recording. The list shows when each one begins and ends.',
  }),
  'recording-under-way': (d: { name: string }) => ({
    message: `Jetlab is still recording ${d.name}.`,
    help: 'Stop the cluster first. The recording ends with it.',
  }),
  'recording-mark-unknown': (d: { mark: string }) => ({
    message: `The recording has no mark ${d.mark}.`,
    help: 'Somebody may have removed it in another window.',
  }),
  'recording-damaged': (d: { name: string; reason: string }) => ({
    message: `Jetlab cannot read this moment of ${d.name}: ${d.reason}.`,
    help: 'Choose another moment of the recording. The cluster is not affected.',
  }),
  'recording-events-damaged': (d: { name: string }) => ({
    message: `Jetlab cannot read the events of ${d.name}.`,
    help: 'Remove the recording, and open its file again. The cluster is not affected.',
  }),
  'replay-unreadable': (d: { name: string; reason: string; advice?: string }) => ({
    message: `${d.name} is not a valid recording: ${d.reason}.`,
    help: d.advice ?? 'Save the recording again on the computer that made it, and open the new file.',
  }),
  'not-live': (d: { name: string }) => ({
    message: `${d.name} works only on the live cluster, and you are looking at the past.`,
    help: 'Press Esc to return to live, then try again. Nothing was changed.',
  }),
  'not-recorded': (_: Record<never, never>) => ({
    message: 'The recording does not contain this.',
    help: 'Press Esc to return to live and see the present state.',
  }),
};

/** Creates an error about recordings. */
export const recordingError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    recording: typeof catalogue;
  }
}
