import { z } from 'zod';
import type { Delta } from './delta.ts';

/** Moments are milliseconds since the epoch, also in imported recordings. */
export const Moment = z.number().min(0).max(8.64e15);
export const RecordingId = z.string().regex(/^[a-z0-9-]{1,40}$/);
export const MarkId = z.string().regex(/^[a-z0-9-]{1,40}$/);
export const RecordingName = z.string().trim().min(1).max(120);

/** A moment with a name from the user. */
export const RecordingMark = z.object({ id: MarkId, at: Moment, name: RecordingName });
export type RecordingMark = z.infer<typeof RecordingMark>;

/** A recording of the lab. */
export const Recording = z.object({
  id: RecordingId,
  name: RecordingName,
  /** `live`: from this workspace. `imported`: from a file. `experiment`: from the report of a run. */
  origin: z.enum(['live', 'imported', 'experiment']),
  /** `cut` means that Jetlab exited during the session, and the recording ends there. */
  state: z.enum(['recording', 'ended', 'cut']),
  from: Moment,
  to: Moment,
  /** Bytes on disk. */
  bytes: z.number(),
  /** Whether the user has marked the recording to keep. Jetlab never deletes such a recording to free space. */
  kept: z.boolean(),
  /** The named moments, oldest first. */
  marks: z.array(RecordingMark),
  /** Set if the recording exceeded its limit, so that Jetlab deleted the part before the moment `before`. */
  dropped: z.object({ before: Moment, bytes: z.number() }).nullable(),
  /** Why Jetlab stopped recording, such as a full disk. */
  trouble: z.string().nullable(),
});
export type Recording = z.infer<typeof Recording>;

const DeltaValue = z.custom<Delta>((value) => Array.isArray(value));

/** The schema of one frame of a recording. `Frame` in frames.ts explains the fields. */
export const RecordedFrame = z.object({
  t: Moment,
  k: z.record(z.string(), z.unknown()).optional(),
  d: z.record(z.string(), DeltaValue).optional(),
});
export type RecordedFrame = z.infer<typeof RecordedFrame>;
