import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { nanos } from '#basics/text/duration.ts';

/** The purpose of a stream, the first choice in the form. */
export type StreamIntentId = (typeof streamIntents)[number]['id'];

interface Intent {
  id: string;
  title: string;
  /** What such a stream does, and what its settings mean. */
  text: string;
  config: Omit<StreamConfig, 'name'>;
  /** The field that the user must fill in first. */
  asks: 'subjects' | 'mirror' | 'sources';
}

export const streamIntents = [
  {
    id: 'event-log',
    title: 'Event log',
    text: 'Keeps every event for some time. Several readers can each read at their own speed.',
    config: { retention: 'limits', max_age: nanos({ days: 30 }) },
    asks: 'subjects',
  },
  {
    id: 'work-queue',
    title: 'Work queue',
    text: 'Each message goes to one worker, and the ack deletes it. A full queue refuses new messages.',
    config: { retention: 'workqueue', discard: 'new', max_bytes: 1_073_741_824 },
    asks: 'subjects',
  },
  {
    id: 'interest',
    title: 'Fan-out with interest',
    text: 'Keeps a message until every consumer has acked it. Deletes a message at once if no consumer needs it.',
    config: { retention: 'interest', max_age: nanos({ days: 7 }) },
    asks: 'subjects',
  },
  {
    id: 'last-value',
    title: 'Last value per key',
    text: 'Each subject is a key. The stream keeps only the newest value.',
    config: { retention: 'limits', max_msgs_per_subject: 1, allow_rollup_hdrs: true },
    asks: 'subjects',
  },
  {
    id: 'audit-log',
    title: 'Audit log',
    text: 'Nobody can delete or purge messages. A full stream refuses new messages and keeps the old ones.',
    config: {
      retention: 'limits',
      discard: 'new',
      max_bytes: 1_073_741_824,
      deny_delete: true,
      deny_purge: true,
    },
    asks: 'subjects',
  },
  {
    id: 'telemetry',
    title: 'Telemetry with short memory',
    text: 'Many small values that matter only for some minutes. In memory: you lose them if all servers restart.',
    config: { retention: 'limits', storage: 'memory', max_age: nanos({ minutes: 15 }), max_bytes: 67_108_864 },
    asks: 'subjects',
  },
  {
    id: 'dead-letters',
    title: 'Dead letters',
    text: 'Keeps the server’s notices about messages that reached max_deliver or that a client terminated.',
    config: {
      subjects: ['$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.>', '$JS.EVENT.ADVISORY.CONSUMER.MSG_TERMINATED.>'],
      retention: 'limits',
      max_age: nanos({ days: 30 }),
    },
    asks: 'subjects',
  },
  {
    id: 'mirror',
    title: 'Mirror',
    text: 'A copy of another stream with the same sequences. Use it close to its readers, or to keep messages longer.',
    config: { mirror: { name: '' }, mirror_direct: true },
    asks: 'mirror',
  },
  {
    id: 'sources',
    title: 'Aggregate of sources',
    text: 'Collects the messages of several streams in one stream.',
    config: { sources: [{ name: '' }], retention: 'limits', max_age: nanos({ days: 30 }) },
    asks: 'sources',
  },
  {
    id: 'counter',
    title: 'Counter',
    text: 'Each subject is a counter, and messages add to it. Every replica can answer with the current value.',
    config: { retention: 'limits', allow_msg_counter: true },
    asks: 'subjects',
  },
  {
    id: 'schedules',
    title: 'Scheduled messages',
    text: 'Stores messages that the server publishes later, once or repeatedly. The target subjects belong to this stream.',
    config: { retention: 'limits', allow_msg_schedules: true, allow_rollup_hdrs: true, max_age: nanos({ days: 7 }) },
    asks: 'subjects',
  },
] as const satisfies readonly Intent[];

/**
 * Returns the initial configuration for the form of a new stream. It has the settings for the chosen purpose
 * (`intent`), three replicas if there are enough servers, and `allow_direct` for browsing messages. The user adds the
 * name and the subjects, unless the purpose sets them.
 */
export function newStreamConfig(intent: StreamIntentId, context: { servers: number } = { servers: 3 }): StreamConfig {
  const own: Omit<StreamConfig, 'name'> = structured(
    streamIntents.find((candidate) => candidate.id === intent)?.config ?? {},
  );
  return {
    name: '',
    ...(intent === 'mirror' || intent === 'sources' ? {} : { subjects: [] }),
    retention: 'limits',
    storage: 'file',
    num_replicas: context.servers >= 3 ? 3 : 1,
    max_age: 0,
    max_bytes: -1,
    allow_direct: true,
    ...own,
  };
}

/** Returns a deep copy, because forms modify the configuration. */
function structured<T extends object>(value: T): T {
  return JSON.parse(JSON.stringify(value)) as T;
}
