import { z } from 'zod';
import { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import { ConsumerDetail, ConsumerNaks, ConsumerSummary } from '#features/stream/model/consumer.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { InterestLosses } from '../model/retained.ts';

const Key = z.object({ stream: z.string(), name: z.string() });
const ResetTo = z.discriminatedUnion('at', [
  z.object({ at: z.literal('first') }),
  z.object({ at: z.literal('sequence'), sequence: z.number().int().positive() }),
  z.object({ at: z.literal('time'), time: z.string() }),
]);

export const consumer = {
  /** The consumers of a stream, worst state first. With `stream: null`, the consumers of all streams. */
  'consumer.list': topic({
    past: 'recorded',
    params: z.object({ stream: z.string().nullable() }),
    value: z.array(ConsumerSummary),
  }),
  /**
   * The number of naks of a consumer. Naks are counted only while this topic has a subscriber; until counting has
   * begun, the value is `null`.
   */
  'consumer.naks': topic({ past: 'none', params: Key, value: ConsumerNaks.nullable() }),
  'consumer.get': command({ effect: 'read', input: Key, output: ConsumerDetail }),
  /** Creates a consumer. If the configuration has no name, the server chooses one. */
  'consumer.create': command({
    effect: 'write',
    input: z.object({ stream: z.string(), config: ConsumerConfig }),
    output: ConsumerDetail,
  }),
  'consumer.update': command({
    effect: 'write',
    input: z.object({
      stream: z.string(),
      config: ConsumerConfig,
      revision: z.string().nullable(),
      /**
       * For a work queue: also resets the consumer to the first message, so that it gets the waiting messages that
       * match its new filter but did not match its old filter. Messages in flight are delivered again. Since 2.14.
       */
      keepsMessages: z.boolean().optional(),
    }),
    output: ConsumerDetail,
  }),
  /** The messages that the stream would delete because of a change of the consumer; `null` if none. */
  'consumer.losses': command({
    effect: 'read',
    input: z.object({
      stream: z.string(),
      change: z.discriminatedUnion('kind', [
        z.object({ kind: z.literal('filter'), name: z.string(), filters: z.array(z.string()).readonly() }),
        z.object({ kind: z.literal('reset'), name: z.string(), to: ResetTo }),
        z.object({ kind: z.literal('remove'), name: z.string() }),
      ]),
    }),
    output: InterestLosses.nullable(),
  }),
  'consumer.remove': command({ effect: 'write', input: Key.extend({ confirm: z.string() }), output: z.null() }),
  /** Stops deliveries until `until` (RFC 3339). Since 2.11. */
  'consumer.pause': command({ effect: 'write', input: Key.extend({ until: z.string() }), output: ConsumerDetail }),
  'consumer.resume': command({ effect: 'write', input: Key, output: ConsumerDetail }),
  /**
   * Moves the consumer so that it continues from a sequence, from the first message at or after a time, or from the
   * first message. Since 2.14. The server redelivers messages that were in flight.
   */
  'consumer.reset': command({
    effect: 'write',
    input: Key.extend({ to: ResetTo }),
    output: z.object({ sequence: z.number() }),
  }),
  /** Takes the pin of a priority group away from the client that has it. */
  'consumer.unpin': command({ effect: 'write', input: Key.extend({ group: z.string() }), output: z.null() }),
  /** How many messages of the stream match each filter now; `null` if counting would take too long. */
  'consumer.matches': command({
    effect: 'read',
    input: z.object({ stream: z.string(), filters: z.array(z.string()).max(100) }),
    output: z.array(z.object({ filter: z.string(), messages: z.number().nullable(), subjects: z.number().nullable() })),
  }),
};
