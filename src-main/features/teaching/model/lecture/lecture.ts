import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { FileProblem } from '#basics/yaml/file-problem.ts';
import { LessonFileName, LessonPrediction, LessonText, LessonValue, LessonWork } from '../lesson/lesson.ts';
import { NodeStops } from '../lesson/node-stops.ts';
import { BEATS, REPLAY_SPEEDS } from './lecture-file.ts';

const time = z.number().describe('milliseconds since the epoch');

/**
 * The shortest (`from`) and the longest (`to`) time that a part of a scene took on this machine, out of `tries` runs.
 * `null` if the scene has never run.
 */
export const Takes = z.object({ from: z.number(), to: z.number(), tries: z.number().int() }).nullable();
export type Takes = z.infer<typeof Takes>;

export const SceneSummary = z.object({
  id: z.string(),
  title: z.string(),
  minutes: z.number(),
  /** How long it takes to prepare the lab for the scene. Going back to the scene takes just as long. */
  begins: Takes,
  /** The time for preparation and action together. */
  takes: Takes,
});
export type SceneSummary = z.infer<typeof SceneSummary>;

/**
 * An entry in the list of lectures. A lecture with `problems` cannot be started, and has only the fields that were
 * readable.
 */
export const LectureSummary = z.object({
  id: z.string(),
  file: LessonFileName,
  /** Lectures from `course` are built in and read-only. */
  from: z.enum(['course', 'workspace']),
  title: z.string(),
  summary: z.string(),
  minutes: z.number(),
  scenes: z.array(SceneSummary),
  /**
   * The saved lab states that the lecture needs from this workspace, because the lecture's file does not contain them.
   */
  states: z.array(z.string()),
  stops: NodeStops,
  changes: z.array(z.string()),
  problems: z.array(FileProblem),
});
export type LectureSummary = z.infer<typeof LectureSummary>;

export const LectureBeat = z.enum(BEATS);

/** The open lecture. A host has only one at a time. */
export const LectureRun = z.object({
  id: z.string(),
  title: z.string(),
  startedAt: time,
  /** Whether this is a trial run, in which Jetlab plays the scenes automatically. */
  isTrial: z.boolean(),
  /**
   * - `preparing`: Jetlab brings the lab to the beginning of the scene. `ready`: the speaker talks.
   * - `acting`: the scene's action is running.
   * - `failed`: the scene could not begin. `restoring`: Jetlab restores the lab. `over`: the lab is as it was.
   */
  at: z.enum(['preparing', 'ready', 'acting', 'failed', 'restoring', 'over']),
  scenes: z.array(SceneSummary),
  index: z.number().int(),
  /** The index of the last scene to play. It differs from the lecture's last scene if a single scene is played. */
  last: z.number().int(),
  beat: LectureBeat,
  beats: z.array(LectureBeat),
  scene: z.object({
    /** A number that changes each time that the scene begins. */
    round: z.number().int(),
    text: LessonText,
    notes: LessonText,
    /** The path of the screen that the audience sees. */
    path: z.string(),
    group: z.string().nullable(),
    spotlight: z.string().nullable(),
    /**
     * The figures to show. `isOnStage` is true if the cluster topology on the screen already shows the figure.
     * Projector mode then does not repeat it.
     */
    figures: z.array(z.object({ label: z.string(), value: LessonValue, isOnStage: z.boolean().optional() })),
    question: LessonPrediction.omit({ answer: true }).nullable(),
    /** What the scene's action does, in words. */
    act: z.array(z.string()),
    actedAt: time.nullable(),
    /** The answer, shown after the scene's action. */
    answer: z
      .object({ text: LessonText, rows: z.array(z.object({ label: z.string(), value: LessonValue })) })
      .nullable(),
    /**
     * The right answer, known after the scene's action: a choice, or the measured number in the unit of the question.
     */
    right: z.union([z.string(), z.number()]).nullable(),
    replay: z.object({ at: time, speed: z.literal(REPLAY_SPEEDS) }).nullable(),
  }),
  /** The progress of preparing or restoring the lab; `null` when that is over. */
  work: LessonWork.nullable(),
  /** Why the scene's action did not do what the scene expected. */
  failure: ErrorValue.nullable(),
  /**
   * What the next press of the clicker does, such as "Ask the question". While `reason` is set, the press does nothing.
   */
  next: z.object({ title: z.string(), reason: z.string().nullable() }),
});
export type LectureRun = z.infer<typeof LectureRun>;

/** The result of playing the scenes automatically. */
export const LectureTrial = z.object({
  scenes: z.array(SceneSummary.extend({ failure: ErrorValue.nullable() })),
});
export type LectureTrial = z.infer<typeof LectureTrial>;
