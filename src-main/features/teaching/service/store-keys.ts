import { z } from 'zod';
import { OpenLesson } from './lesson/learner-store.ts';

/** The lecture in progress, with what it has changed in the lab, so that Jetlab can undo that even after a crash. */
export const OPEN_LECTURE_KEY = { name: 'open-lecture', schema: OpenLesson.nullable() };

/** How long each scene (section) of a lecture took in earlier runs, in milliseconds. */
export const SCENE_TIMES_KEY = {
  name: 'scene-times',
  schema: z.record(z.string(), z.array(z.object({ begin: z.number(), act: z.number() }))),
};
