import { z } from 'zod';
import { ConsumerConfig } from '#features/config/model/consumer/index.ts';
import { StreamConfig } from '#features/config/model/stream/index.ts';
import { KvBucketDraft } from '#features/kv/model/kv-config.ts';

const count = z.number().int().min(1).max(20_000);

/**
 * The content of a ready-made state, in the order of its creation: streams and buckets, consumers, messages and values,
 * then the actions of consumers. Configurations have the server's field names.
 */
export const ReadyMadeFile = z.strictObject({
  title: z.string().min(1).max(70),
  about: z.string().min(1).max(400),
  streams: z.array(StreamConfig).max(20).default([]),
  /**
   * A stream that stores the advisories about messages that reach max_deliver. It is created before the first delivery.
   */
  dead_letters: z.strictObject({ stream: z.string(), replicas: z.number().int().min(1).max(3) }).optional(),
  consumers: z
    .array(z.strictObject({ stream: z.string(), config: ConsumerConfig }))
    .max(20)
    .default([]),
  /** The messages to publish. `subject` and `text` can contain template fields such as `{{n}}`. */
  messages: z
    .array(z.strictObject({ subject: z.string(), text: z.string(), count }))
    .max(20)
    .default([]),
  buckets: z
    .array(
      z.strictObject({
        bucket: z.string(),
        history: z.number().int().min(1).max(64).default(1),
        replicas: KvBucketDraft.shape.replicas,
        description: z.string().default(''),
        /** Values of a key, oldest first. Each becomes a revision; `null` deletes the key. */
        keys: z.record(z.string(), z.array(z.string().nullable()).min(1).max(64)).default({}),
      }),
    )
    .max(10)
    .default([]),
  /**
   * The messages that a client pulls from a consumer, and how it replies to them. The reply `nothing` leaves them
   * pending until ack_wait is over.
   */
  deliveries: z
    .array(
      z.strictObject({
        stream: z.string(),
        consumer: z.string(),
        take: z.number().int().min(1).max(100),
        answer: z.enum(['ack', 'nak', 'term', 'nothing']),
        reason: z.string().max(200).default(''),
      }),
    )
    .max(20)
    .default([]),
});
export type ReadyMadeFile = z.infer<typeof ReadyMadeFile>;
