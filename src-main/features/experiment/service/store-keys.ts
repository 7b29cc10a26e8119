import { z } from 'zod';

/**
 * The stream that an experiment is using. Jetlab stores this entry before it creates the stream, so that it can
 * delete the stream after a crash.
 */
export const EXPERIMENT_STREAM_KEY = {
  name: 'experiment-stream',
  schema: z.object({ runId: z.string(), name: z.string(), stream: z.string() }).nullable(),
};
