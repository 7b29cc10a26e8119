import { z } from 'zod';

/** A copy of a stream from before it was deleted or purged. */
export const Snapshot = z.object({
  id: z.string(),
  stream: z.string(),
  /** What happened to the stream right after the snapshot was taken: "deleted", "purged", "bucket deleted". */
  before: z.string(),
  messages: z.number(),
  /** The compressed size on disk. */
  bytes: z.number(),
  consumers: z.number().int(),
  takenAt: z.number(),
  /** When the snapshot expires. Jetlab may delete it earlier if it needs the space. */
  expiresAt: z.number(),
});
export type Snapshot = z.infer<typeof Snapshot>;
