import { z } from 'zod';
import { FileProblem } from '#basics/yaml/file-problem.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { LectureRun, LectureSummary, LectureTrial } from '../model/lecture/lecture.ts';
import { LessonId } from '../model/lesson/lesson-file.ts';
import { LessonFileName } from '../model/lesson/lesson.ts';

const nothing = z.null();
const text = z.string().max(200_000);
const sceneId = z.string().max(40);

export const lecture = {
  /** The lectures. Built-in ones come first, and files with problems come last. */
  'lecture.list': topic({ past: 'live', remoteValue: [], params: nothing, value: z.array(LectureSummary) }),
  'lecture.run': topic({ past: 'live', remoteValue: null, params: nothing, value: LectureRun.nullable() }),

  /**
   * Starts a lecture. If a scene (one section of the lecture) is given, only that scene is played. Refused if a lesson
   * or a lecture is open, or if the lab is not healthy.
   */
  'lecture.start': command({
    effect: 'write',
    isAllowedInPast: true,
    input: z.object({ id: LessonId, scene: sceneId.nullable(), isTrial: z.boolean().default(false) }),
    output: nothing,
  }),
  /**
   * Advances the lecture by one step, as a press of the presenter's clicker does. Returns when the next step has begun.
   */
  'lecture.next': command({ effect: 'write', isAllowedInPast: true, input: nothing, output: nothing }),
  /**
   * Returns the lab to the beginning of the current scene, or of the previous scene if the current one has just begun.
   */
  'lecture.back': command({ effect: 'write', isAllowedInPast: true, input: nothing, output: nothing }),
  'lecture.goTo': command({
    effect: 'write',
    isAllowedInPast: true,
    input: z.object({ scene: sceneId }),
    output: nothing,
  }),
  /** Restores the lab and closes the lecture. Returns when the lab is restored. */
  'lecture.end': command({ effect: 'write', isAllowedInPast: true, input: nothing, output: nothing }),
  /**
   * Plays the lecture, or one scene, automatically and measures how long it takes on this machine. Returns at the end.
   */
  'lecture.try': command({
    effect: 'write',
    isAllowedInPast: true,
    input: z.object({ id: LessonId, scene: sceneId.nullable(), rounds: z.number().int().min(1).max(10) }),
    output: LectureTrial,
  }),

  /** Returns the text of a lecture file, which is all that another machine needs to play the lecture. */
  'lecture.read': command({
    effect: 'local',
    input: z.object({ file: LessonFileName }),
    output: z.object({ file: LessonFileName, text: z.string() }),
  }),
  'lecture.check': command({ effect: 'local', input: z.object({ text }), output: z.array(FileProblem) }),
  /** Saves the text as a lecture of the workspace. Saves nothing if there are problems. */
  'lecture.save': command({
    effect: 'local',
    input: z.object({ text, replace: z.boolean() }),
    output: z.discriminatedUnion('at', [
      z.object({ at: z.literal('kept'), id: LessonId, file: LessonFileName }),
      z.object({ at: z.literal('refused'), problems: z.array(FileProblem) }),
    ]),
  }),
  'lecture.remove': command({ effect: 'local', input: z.object({ file: LessonFileName }), output: nothing }),
};
