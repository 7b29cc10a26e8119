import { defineErrors } from '#basics/errors/errors.ts';
import { formatCount } from '#basics/text/count.ts';
import { shellWord } from '#basics/text/shell-word.ts';

const keptLabels = {
  sealed: 'the stream is sealed',
  deny_delete: 'the stream forbids it for ever (deny_delete)',
  mirror: 'it is a mirror, and only its origin decides',
};

const catalogue = {
  'request-unanswered': (d: { subject: string }) => ({
    message: `No answer to ${d.subject} came in time.`,
    help: 'Check that the service answers, or wait longer with --timeout.',
  }),
  'live-session-unknown': (_: Record<never, never>) => ({
    message: 'This live tail has ended.',
    help: 'Start it again. A live tail ends when the lab stops, or when nobody has looked at it for ten minutes.',
  }),
  'live-message-gone': (_: Record<never, never>) => ({
    message: 'Jetlab no longer has this message.',
    help: 'Newer messages have replaced it. Pause the tail to keep the messages on the screen.',
  }),
  'no-stream-listens': (d: { subject: string }) => ({
    message: `No stream answered on ${d.subject}, so the message was not stored.`,
    help: 'Create a stream with this subject. If one exists, start its nodes, or wait 4 to 9 s for an election. To publish without a stream, use Core NATS.',
  }),
  'mapped-to-nowhere': (d: { subject: string; to: string }) => ({
    message: `The message was not stored: a mapping of the account sends ${d.subject} to ${d.to}, which no stream has.`,
    help: `Give a stream the subject ${d.to}, or end the mapping. Logins and designs have the mappings of the account.`,
  }),
  'no-responders': (d: { subject: string }) => ({
    message: `No client subscribes to ${d.subject}, so nobody can answer.`,
    help: 'Start the service that answers requests, or correct the subject.',
  }),
  'schedule-not-found': (d: { stream: string; subject: string }) => ({
    message: `${d.stream} has no schedule on ${d.subject}.`,
    help: `It may have fired or ended. \`jetlab schedule list ${d.stream}\` shows the subjects of its schedules.`,
  }),
  'search-failed': (d: { stream: string; reason: string }) => ({
    message: `The search of ${d.stream} did not finish. ${d.reason}`,
    help: 'Search again when each stream has a leader.',
  }),
  'read-incomplete': (d: { stream: string; counts?: { read: number; stored: number } }) => ({
    message: d.counts
      ? `Jetlab could read only ${formatCount(d.counts.read)} of at least ${formatCount(d.counts.stored)} messages of ${d.stream}.`
      : `Jetlab could not read all messages of ${d.stream}: answers of the server were lost again and again.`,
    help: d.counts
      ? 'A replica may be damaged or behind. Look at the logs of the servers, and try again.'
      : 'Check the connection and the load of the servers, and try again.',
  }),
  'export-cancelled': (d: { stream: string }) => ({
    message: `The export of ${d.stream} was cancelled in a window.`,
    help: 'Nothing was written. Export it again.',
  }),
  'publish-running': (_: Record<never, never>) => ({
    message: 'Jetlab is already publishing messages.',
    help: 'Wait until it ends, or stop it.',
  }),
  'transfer-file': (d: { file: string; reason: string }) => ({
    message: `Jetlab cannot use ${d.file}: ${d.reason}.`,
    help: 'Choose the file again.',
  }),
  'payload-undecodable': (d: { reason: string }) => ({
    message: `Jetlab cannot show the payload in this format: ${d.reason}.`,
    help: 'Show it as text or as bytes, or save it to a file.',
  }),
  'bad-query': (d: { field: string; reason: string }) => ({
    message: `Jetlab cannot search: ${d.reason}.`,
    help: 'Correct the marked condition and search again.',
  }),
  'search-unknown': (d: { id: string }) => ({
    message: `Search ${d.id} no longer exists.`,
    help: 'Start the search again. Jetlab keeps the last ten.',
  }),
  'message-kept': (d: { stream: string; reason: 'sealed' | 'deny_delete' | 'mirror' }) => ({
    message: `You cannot delete messages of ${d.stream}: ${keptLabels[d.reason]}.`,
    help: 'Only the limits of the stream remove its messages. Nothing was changed.',
  }),
  'message-not-found': (d: { stream: string; seq: number; explanation?: string }) => ({
    message: `${d.stream} has no message ${d.seq}.`,
    help:
      d.explanation ??
      `\`jetlab why message ${shellWord(d.stream)} ${d.seq}\` shows what the counters of the stream say about it.`,
  }),
};

/** Creates an error about messages. */
export const messageError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    message: typeof catalogue;
  }
}
