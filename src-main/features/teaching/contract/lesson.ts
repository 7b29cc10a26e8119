import { z } from 'zod';
import { FileProblem } from '#basics/yaml/file-problem.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { LessonId } from '../model/lesson/lesson-file.ts';
import { LessonFileName, LessonProfile, LessonProfileId, LessonRun, LessonSummary } from '../model/lesson/lesson.ts';

const profileName = z.string().trim().min(1).max(60);

const nothing = z.null();
const oneLesson = z.object({ id: LessonId });
const oneProfile = z.object({ id: LessonProfileId });
const stepId = z.string().max(40);

export const lesson = {
  /**
   * The lessons, sorted by chapter and position. The built-in course comes before the learner's own lessons; files with
   * problems come last.
   */
  'lesson.list': topic({ past: 'live', remoteValue: [], params: nothing, value: z.array(LessonSummary) }),
  'lesson.run': topic({ past: 'live', remoteValue: null, params: nothing, value: LessonRun.nullable() }),
  /** The learner profiles, and the selected one. There is always at least one. */
  'lesson.profiles': topic({
    past: 'live',
    params: nothing,
    value: z.object({ current: LessonProfileId, profiles: z.array(LessonProfile) }),
  }),

  /**
   * Starts a lesson, and returns when its preparation has begun. Refused if another lesson is open, or if the lab is
   * not healthy.
   */
  'lesson.start': command({
    effect: 'write',
    input: z.object({ id: LessonId, from: z.enum(['beginning', 'where-left']) }),
    output: nothing,
  }),
  'lesson.next': command({ effect: 'write', isAllowedInPast: true, input: nothing, output: nothing }),
  /** Goes to an earlier step, or to a later one that is an entry point of the lesson (one with `enter` actions). */
  'lesson.goTo': command({
    effect: 'write',
    isAllowedInPast: true,
    input: z.object({ step: stepId }),
    output: nothing,
  }),
  /**
   * Repeats a step, starting from the nearest entry point of the lesson (a step with `enter` actions) at or before it.
   * Measures its values again.
   */
  'lesson.repeat': command({ effect: 'write', input: z.object({ step: stepId }), output: nothing }),
  'lesson.answer': command({
    effect: 'write',
    input: z.object({ step: stepId, value: z.union([z.string().max(40), z.number()]) }),
    output: nothing,
  }),
  /** Performs the actions of a step for the learner, and returns when all are done. Throws if one is refused. */
  'lesson.doForMe': command({ effect: 'write', input: z.object({ step: stepId }), output: nothing }),
  /** Restores the lab and closes the lesson, but keeps the progress. Returns when the lab is restored. */
  'lesson.leave': command({ effect: 'write', isAllowedInPast: true, input: nothing, output: nothing }),

  /** Creates a learner profile and selects it. */
  'lesson.createProfile': command({ effect: 'local', input: z.object({ name: profileName }), output: oneProfile }),
  'lesson.selectProfile': command({ effect: 'local', input: oneProfile, output: nothing }),
  'lesson.renameProfile': command({
    effect: 'local',
    input: oneProfile.extend({ name: profileName }),
    output: nothing,
  }),
  /** Removes the learner with all progress. `confirm` is the name. You cannot remove the last learner. */
  'lesson.removeProfile': command({
    effect: 'local',
    input: oneProfile.extend({ confirm: z.string() }),
    output: nothing,
  }),

  /** Saves the text as a lesson of the workspace, with the id from the text. Saves nothing if there are problems. */
  'lesson.import': command({
    effect: 'local',
    input: z.object({ text: z.string().max(200_000), replace: z.boolean() }),
    output: z.discriminatedUnion('at', [
      z.object({ at: z.literal('kept'), id: LessonId, file: LessonFileName }),
      z.object({ at: z.literal('refused'), problems: z.array(FileProblem) }),
    ]),
  }),
  'lesson.export': command({
    effect: 'local',
    input: oneLesson,
    output: z.object({ file: LessonFileName, text: z.string() }),
  }),
  /** Removes a lesson of the workspace, by its file name. */
  'lesson.remove': command({ effect: 'local', input: z.object({ file: LessonFileName }), output: nothing }),
  /** The progress of the selected learner, as a file for a teacher. */
  'lesson.progress': command({
    effect: 'local',
    input: nothing,
    output: z.object({ file: z.string(), text: z.string() }),
  }),
  /**
   * Returns a teacher's overview with the progress, predictions and results of every learner profile, or of the
   * learners whose progress files are given.
   */
  'lesson.sheet': command({
    effect: 'local',
    input: z.object({
      format: z.enum(['csv', 'html']),
      files: z
        .array(z.object({ name: z.string().max(255), text: z.string().max(1_000_000) }))
        .max(1_000)
        .default([]),
    }),
    output: z.object({ file: z.string(), text: z.string() }),
  }),
};
