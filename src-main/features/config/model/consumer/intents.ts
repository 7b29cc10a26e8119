import { nanos } from '#basics/text/duration.ts';
import type { ConsumerConfig } from './schema.ts';

/** The purpose of a consumer, the first choice in the form. */
export type ConsumerIntentId = (typeof consumerIntents)[number]['id'];

interface Intent {
  id: string;
  title: string;
  text: string;
  config: ConsumerConfig;
  /** Whether the new consumer gets a durable name. */
  durable: boolean;
}

export const consumerIntents = [
  {
    id: 'workers',
    title: 'Worker pool',
    text: 'Several workers pull from one durable consumer. Each worker acks the messages that it gets.',
    durable: true,
    config: {
      ack_policy: 'explicit',
      deliver_policy: 'all',
      // This preset sets no backoff, because the server would replace ack_wait with the first backoff step.
      ack_wait: nanos({ seconds: 30 }),
      max_deliver: 5,
    },
  },
  {
    id: 'replay',
    title: 'Replay',
    text: 'Reads stored messages from the first one, from a sequence or from a time.',
    durable: true,
    config: { ack_policy: 'explicit', deliver_policy: 'all', replay_policy: 'instant', max_deliver: -1 },
  },
  {
    id: 'monitor',
    title: 'Live monitor',
    text: 'Delivers new messages in order. Ephemeral and without acks: the server deletes it when no client uses it.',
    durable: false,
    config: {
      ack_policy: 'none',
      deliver_policy: 'new',
      mem_storage: true,
      num_replicas: 1,
      inactive_threshold: nanos({ minutes: 5 }),
    },
  },
  {
    id: 'push-queue',
    title: 'Push with a queue group',
    text: 'The server pushes to a subject, and the members of a queue group share the messages.',
    durable: true,
    config: {
      ack_policy: 'explicit',
      deliver_policy: 'all',
      deliver_subject: '',
      deliver_group: 'workers',
      ack_wait: nanos({ seconds: 30 }),
      max_deliver: 5,
    },
  },
  {
    id: 'last-per-subject',
    title: 'Last per subject',
    text: 'Starts with the newest message of each subject, then delivers new messages.',
    durable: true,
    config: { ack_policy: 'explicit', deliver_policy: 'last_per_subject', filter_subject: '>' },
  },
] as const satisfies readonly Intent[];

/**
 * Returns the initial configuration of a new consumer with this purpose. The user must add the name, and for a push
 * consumer the deliver subject.
 */
export function newConsumerConfig(intent: ConsumerIntentId): ConsumerConfig {
  const found = consumerIntents.find((candidate) => candidate.id === intent);
  const config = JSON.parse(JSON.stringify(found?.config ?? {})) as ConsumerConfig;
  return { ...(found?.durable === true ? { durable_name: '' } : {}), ...config };
}
