import { z } from 'zod';

/** Identifies the chunks of one object in an object store, and the subject of the object's metadata. */
const Chunks = z.object({ bucket: z.string(), nuid: z.string(), subject: z.string().optional() });

/**
 * Object store chunks that Jetlab still has to delete. `object-removals` lists those of deleted objects, and
 * `object-uploads` those of unfinished uploads.
 */
export const OBJECT_REMOVALS_KEY = { name: 'object-removals', schema: z.array(Chunks) };
export const OBJECT_UPLOADS_KEY = { name: 'object-uploads', schema: z.array(Chunks) };
