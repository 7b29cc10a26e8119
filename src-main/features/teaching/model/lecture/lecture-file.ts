import { z } from 'zod';
import { LabSize } from '#broker/cluster/lab/model/lab-shape.ts';
import { LessonLoad } from '../lesson/action.ts';
import { Condition } from '../lesson/condition.ts';
import {
  actions,
  Changes,
  Choice,
  Figure,
  LessonId,
  line,
  Measure,
  NumberAsked,
  StepId,
  text,
} from '../lesson/lesson-file.ts';
import { GroupRef, LabBucket, LabStream, NodeRef, ValueName } from '../lesson/names.ts';

/**
 * The fields that define the state of the lab at the start of a scene (one section of a lecture). A field that the
 * scene leaves out comes from the lecture.
 */
const begin = {
  /**
   * The saved state that temporarily replaces the lab: the id of a ready-made state that comes with Jetlab, or the name
   * of a state that the user saved.
   */
  state: line(80).optional(),
  /** How many nodes the lab has. */
  nodes: LabSize.optional(),
  /** Actions that create streams, messages and consumers. */
  lab: actions.optional(),
  /** The load, which starts after the other preparation. `null`: no load. */
  load: LessonLoad.nullable().optional(),
};

/** What the audience sees. */
const Shows = z.strictObject({
  screen: z.enum(['cluster', 'raft', 'streams', 'messages', 'consumers', 'live', 'keys']).default('cluster'),
  /** The stream that the screens `messages` and `consumers` show. */
  stream: LabStream.optional(),
  /** The bucket that the screen `keys` shows. */
  bucket: LabBucket.optional(),
  /** The Raft group whose roles the topology shows. */
  group: GroupRef.optional(),
  /** Dims everything except this node. */
  spotlight: NodeRef.optional(),
});
export type Shows = z.output<typeof Shows>;

/** A question for the audience: they predict a result, and then see the measured value beside their guesses. */
const Question = z.strictObject({
  ask: line(200),
  choices: z.array(Choice).min(2).max(5).optional(),
  number: NumberAsked.optional(),
});

export const REPLAY_SPEEDS = [0.25, 0.5, 1] as const;

/** One section of a lecture: what happens in the lab, what the audience sees, and what the speaker says. */
export const Scene = z.strictObject({
  id: StepId,
  title: line(80),
  minutes: z.number().min(0.5).max(60),
  ...begin,
  shows: Shows.optional(),
  /** The text that the audience sees beside the screen. */
  text: text.optional(),
  figures: z.array(Figure).max(4).default([]),
  question: Question.optional(),
  /** The scene's action: a fault, an experiment, or anything else that a lesson can do. */
  act: z
    .strictObject({
      do: actions.min(1),
      /** The scene continues when this condition is true. */
      until: Condition.optional(),
    })
    .optional(),
  /** The values to measure. Those with `at: begin` are measured before the scene's action, and the others after it. */
  measure: z.array(Measure).max(8).default([]),
  /** The explanation that is shown after the scene's action, with these measured values. */
  answer: z.strictObject({ text, values: z.array(ValueName).max(6).default([]) }).optional(),
  /**
   * Replays the scene, starting one second before the event that `from` names: the scene's action, the first election,
   * or the first gap in the acks.
   */
  replay: z
    .strictObject({
      from: z.enum(['act', 'election', 'outage']).default('act'),
      speed: z.literal(REPLAY_SPEEDS).default(0.25),
    })
    .optional(),
  /** Notes for the speaker. */
  notes: text.optional(),
});
export type Scene = z.output<typeof Scene>;

/** The YAML file of a lecture. The file is self-contained, except for the saved lab states that it names. */
export const LectureFile = z.strictObject({
  jetlab: z.literal('lecture'),
  version: z.literal(1),
  id: LessonId,
  title: line(60),
  summary: line(160),
  /** The position of the lecture on the list. */
  order: z.number().int().min(1).max(999).default(100),
  changes: Changes,
  ...begin,
  scenes: z.array(Scene).min(1).max(60),
});
export type LectureFile = z.output<typeof LectureFile>;

export const BEATS = ['show', 'ask', 'act', 'answer', 'replay'] as const;
/** A step of a scene. Each press of the presenter's clicker starts one step. */
export type Beat = (typeof BEATS)[number];

/** The steps of a scene, one for each press of the clicker. */
export function beatsOf(scene: Scene): Beat[] {
  const has = { show: true, ask: scene.question, act: scene.act, answer: scene.answer, replay: scene.replay };
  return BEATS.filter((beat) => has[beat] !== undefined);
}

/** The starting state of a scene, with the lecture's defaults filled in. */
export function beginOf(lecture: LectureFile, scene: Scene) {
  const { state = lecture.state, nodes = lecture.nodes, lab = lecture.lab ?? [], load = lecture.load ?? null } = scene;
  return { state: state ?? null, nodes: nodes ?? null, lab, load };
}
