import { faultAction } from './fault-action.ts';

/** An existing consumer. Jetlab adds a faulty client to it. */
export interface OnConsumer {
  stream: string;
  consumer: string;
}

/** The default number of unacked messages that the faulty client holds when it crashes. */
export const USUAL_BATCH = 10;

export const isBatch = (messages: number): boolean => Number.isInteger(messages) && messages >= 1 && messages <= 1_000;
export const isWork = (ms: number): boolean => ms >= 100 && ms <= 3_600_000;

export const neverAck = faultAction<OnConsumer>({
  id: 'fault.consumerSilent',
  icon: 'clock',
  label: 'Never ack',
  title: ({ consumer }) => `Make a client of ${consumer} never ack`,
  detail: () => 'takes messages and never answers',
  recipe: (aim) => ({ kind: 'consumer.silent', ...aim }),
});

export const nakAll = faultAction<OnConsumer>({
  id: 'fault.consumerNak',
  icon: 'restart',
  label: 'Nak',
  title: ({ consumer }) => `Make a client of ${consumer} nak`,
  detail: () => 'naks every message',
  recipe: (aim) => ({ kind: 'consumer.nak', ...aim }),
});

export const crashClient = faultAction<OnConsumer & { holding: number }>({
  id: 'fault.consumerCrash',
  icon: 'bolt',
  label: 'Crash',
  title: ({ consumer, holding }) => `Crash a client of ${consumer} that holds ${holding}`,
  detail: () => 'kills its process; the server redelivers after ack_wait',
  available: ({ holding }) => isBatch(holding) || 'Enter 1 to 1,000 messages.',
  recipe: ({ stream, consumer, holding }) => ({ kind: 'consumer.crash', stream, consumer, holding }),
});

export const slowClient = faultAction<OnConsumer & { workMs?: number }>({
  id: 'fault.consumerSlow',
  icon: 'waiting-arc',
  label: 'Work slowly',
  title: ({ consumer }) => `Make a client of ${consumer} slower than ack_wait`,
  detail: () => 'acks only after the redelivery',
  available: ({ workMs }) => workMs === undefined || isWork(workMs) || 'Enter 0.1 to 3,600 seconds.',
  recipe: ({ stream, consumer, workMs }) => ({
    kind: 'consumer.slow',
    stream,
    consumer,
    workMs,
  }),
});

export const poisonMessage = faultAction<OnConsumer & { subject?: string }>({
  id: 'fault.consumerPoison',
  icon: 'warn',
  label: 'Poison',
  title: ({ consumer }) => `Publish a poison message for ${consumer}`,
  detail: () => 'its client naks this message and acks all others',
  recipe: ({ stream, consumer, subject }) => ({
    kind: 'consumer.poison',
    stream,
    consumer,
    subject,
  }),
});
