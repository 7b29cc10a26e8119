import { z } from 'zod';

const count = z
  .number()
  .int()
  .min(1)
  .max(2 ** 31 - 1);
const bytes = z.number().int().min(0);

/**
 * The limits of an account and of its servers, under the names that nats-server reports. A limit that is not set has no
 * key.
 */
export const Limits = z
  .object({
    max_bytes_required: z.literal(true),
    max_streams: count,
    /** The most consumers that one stream may have. */
    max_consumers: count,
    max_ack_pending: count,
    /**
     * The bytes of file storage (`max_storage`) and memory (`max_memory`) that all streams of the account may use,
     * counting each replica. With 0, no stream can use that kind of storage.
     */
    max_storage: bytes,
    max_memory: bytes,
    storage_max_stream_bytes: bytes.min(1),
    memory_max_stream_bytes: bytes.min(1),
    max_payload: bytes.min(1),
    /** In milliseconds. */
    sync_interval: z.union([z.literal('always'), z.number().int().min(1)]),
  })
  .partial();
export type Limits = z.infer<typeof Limits>;

export const LimitName = Limits.keyof();
export type LimitName = z.infer<typeof LimitName>;

/** Where a limit was set. */
export const LimitOrigin = z.discriminatedUnion('from', [
  z.object({ from: z.literal('hand') }),
  z.object({ from: z.literal('project') }),
  z.object({ from: z.literal('connection'), connection: z.string().max(200) }),
]);
export type LimitOrigin = z.infer<typeof LimitOrigin>;

/** The limits of a lab, and where each was set. Account limits apply to the account LAB, except on edges. */
export const LabLimits = z.object({ values: Limits, origins: z.partialRecord(LimitName, LimitOrigin) });
export type LabLimits = z.infer<typeof LabLimits>;
