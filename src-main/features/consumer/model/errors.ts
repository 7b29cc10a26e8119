import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'consumer-pushes': (d: { name: string; subject: string }) => ({
    message: `${d.name} is a push consumer, so nobody can ask it for its next message.`,
    help: `Subscribe to the subject that it delivers to: \`jetlab sub ${d.subject}\`.`,
  }),
  'consumer-no-message': (d: { stream: string; name: string; reason: string }) => ({
    message: `No message came: ${d.reason}.`,
    help: `If you expect one, ask \`jetlab why ${d.stream}/${d.name}\`.`,
  }),
  'consumer-change-loses': (d: {
    stream: string;
    consumer: string;
    lost: string;
    reason: string;
    canKeep: boolean;
  }) => ({
    message: `${d.stream} would delete ${d.lost}. ${d.reason}`,
    help: `Nothing was changed. ${d.canKeep ? `To deliver them to ${d.consumer}, repeat the command with --keep-messages. ` : ''}To let the stream delete them, repeat it with --confirm ${d.consumer}.`,
  }),
  'playground-unknown': (_: Record<never, never>) => ({
    message: 'Your session with this consumer has ended.',
    help: 'Open the consumer again. A session ends when the lab stops, or when nobody has looked at it for a minute.',
  }),
  'delivery-unknown': (_: Record<never, never>) => ({
    message: 'Jetlab no longer has this delivery.',
    help: 'Jetlab keeps the newest 200. Pull again: the server redelivers messages without an ack.',
  }),
  'dead-letters-not-kept': (d: { reason: string | null }) => ({
    message: d.reason ?? 'No stream keeps the notices about messages that reached max_deliver.',
    help:
      d.reason === null
        ? 'Create this stream on the Dead letters page, or with `jetlab dead-letters capture`. It collects the notices from then on.'
        : 'Jetlab could not find out whether a stream keeps dead letters. Try again when the cluster answers.',
  }),
  'dead-letters-unconfirmed': (d: { stream: string; effect: string }) => ({
    message: d.effect,
    help: `Nothing was changed. To do it, repeat the command with --confirm ${d.stream}.`,
  }),
};

/** Creates an error about consumers. */
export const consumerError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    consumer: typeof catalogue;
  }
}
