import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { FileProblem } from '#basics/yaml/file-problem.ts';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { LessonForms } from './forms.ts';
import { SeesIcon } from './lesson-file.ts';
import { NodeStops } from './node-stops.ts';
import { POINT_NAMES } from './points.ts';

const time = z.number().describe('milliseconds since the epoch');
/** A file's name without its folder: `kill-versus-stop.yaml`. */
export const LessonFileName = z
  .string()
  .regex(/^[a-z0-9][a-z0-9-]{0,60}\.yaml$/, 'a name of small letters, digits and -, ending in .yaml');
export const LessonProfileId = z.string().regex(/^[a-z0-9-]{1,40}$/);

/** A piece of a line in a lesson's text: plain, bold, code, or the measured value called `name`. */
export const LessonInline = z.discriminatedUnion('kind', [
  z.object({ kind: z.enum(['text', 'bold', 'code']), text: z.string() }),
  z.object({ kind: z.literal('value'), name: z.string(), text: z.string(), known: z.boolean() }),
]);
export type LessonInline = z.infer<typeof LessonInline>;

export const LessonBlock = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('paragraph'), parts: z.array(LessonInline) }),
  z.object({ kind: z.literal('list'), ordered: z.boolean(), items: z.array(z.array(LessonInline)) }),
  /** A table. The first row is the header. */
  z.object({ kind: z.literal('table'), rows: z.array(z.array(z.array(LessonInline))) }),
]);
export type LessonBlock = z.infer<typeof LessonBlock>;
export const LessonText = z.array(LessonBlock);

/** A value with its unit, and as text: "4.712 s", "1,204 messages", "n2", "—" if it is unknown. */
export const LessonValue = z.object({
  value: z.union([z.number(), z.string(), z.boolean()]).nullable(),
  unit: z.string(),
  text: z.string(),
});
export type LessonValue = z.infer<typeof LessonValue>;

/** The progress of the selected learner in a lesson. `step` starts at 0. */
export const LessonProgress = z.discriminatedUnion('at', [
  z.object({ at: z.literal('not-started') }),
  /** The lesson continues at `step`; `title` is the title of that step. */
  z.object({ at: z.literal('started'), step: z.number().int(), title: z.string(), since: time }),
  /** Done at least once. `step` is set when the learner has started the lesson again. */
  z.object({ at: z.literal('done'), when: time, step: z.number().int().nullable() }),
]);
export type LessonProgress = z.infer<typeof LessonProgress>;

/**
 * An entry in the list of lessons. A lesson with problems cannot be started, and has only the fields that were
 * readable.
 */
export const LessonSummary = z.object({
  /** The lesson's id, or the file name without `.yaml` if the file has no id. */
  id: z.string(),
  file: LessonFileName,
  /** Lessons from `course` are built in and read-only. */
  from: z.enum(['course', 'workspace']),
  title: z.string(),
  summary: z.string(),
  chapter: z.object({ number: z.number().int(), title: z.string() }),
  goal: LessonText,
  minutes: z.number().int(),
  nodes: z.number().int(),
  /** The lessons to do first. `done` says whether the selected learner has done them. */
  requires: z.array(z.object({ id: z.string(), title: z.string(), done: z.boolean() })),
  sees: z.array(z.object({ icon: SeesIcon, text: z.string() })),
  changes: z.object({
    streams: z.array(z.string()),
    buckets: z.array(z.string()),
    mappings: z.array(z.string()),
    design: z.string().optional(),
    cluster: z.string().nullable(),
  }),
  stops: NodeStops,
  steps: z.number().int(),
  progress: LessonProgress,
  problems: z.array(FileProblem),
});
export type LessonSummary = z.infer<typeof LessonSummary>;

export const LessonStepKind = z.enum(['explain', 'predict', 'do', 'observe', 'check', 'results', 'cleanup']);
export type LessonStepKind = z.infer<typeof LessonStepKind>;

/** An entry in the lesson's list of steps. The current step has the state `now`. */
export const LessonStepMark = z.object({
  id: z.string(),
  kind: LessonStepKind,
  title: z.string(),
  state: z.enum(['to-come', 'now', 'done', 'skipped']),
  /** Whether the lesson can be started or repeated from this step. */
  canEnter: z.boolean(),
});

/** One comparison of the step's condition. `text` is what must be true, and `seen` the current value: "7 messages". */
export const LessonAwaited = z.object({ text: z.string(), seen: z.string(), isMet: z.boolean() });
export type LessonAwaited = z.infer<typeof LessonAwaited>;

export const LessonPrediction = z.object({
  question: z.string(),
  asks: z.discriminatedUnion('kind', [
    z.object({ kind: z.literal('choice'), choices: z.array(z.object({ id: z.string(), text: z.string() })) }),
    z.object({
      kind: z.literal('number'),
      unit: z.string(),
      min: z.number(),
      max: z.number(),
      /** An answer is right if it differs from the measured value by at most this much. Missing in older recordings. */
      within: z.number().default(0),
    }),
  ]),
  /**
   * The id of a choice, or the number in its unit; `null` without an answer. The learner can change it until the value
   * is measured.
   */
  answer: z.union([z.string(), z.number()]).nullable(),
  isOpen: z.boolean(),
});

export type LessonPrediction = z.infer<typeof LessonPrediction>;

/** One row of the results: the measured value and the prediction, in the same unit. */
export const LessonResultRow = z.object({
  label: z.string(),
  measured: LessonValue,
  prediction: z.object({ text: z.string(), isRight: z.boolean().nullable(), because: LessonText }).nullable(),
});
export type LessonResultRow = z.infer<typeof LessonResultRow>;

/** The present step, with everything that the panel shows. */
export const LessonStepView = z.object({
  index: z.number().int(),
  id: z.string(),
  kind: LessonStepKind,
  title: z.string(),
  text: LessonText,
  /** Notes for the presenter. */
  notes: LessonText,
  point: z.enum(POINT_NAMES).nullable(),
  /** The element whose screen the step opens. */
  screen: z.enum(POINT_NAMES),
  forms: LessonForms,
  prediction: LessonPrediction.nullable(),
  /**
   * The conditions of a `do`, `observe` or `check` step; empty for other steps. `mode` says whether all of them must be
   * true, or any one.
   */
  awaited: z.object({ mode: z.enum(['all', 'any']), parts: z.array(LessonAwaited) }),
  /** The author's line about what the step waits for; empty if the file has none. */
  waits: LessonText,
  /** Who fulfilled the condition of the step; `null` until it is true. */
  doneBy: z.enum(['you', 'jetlab']).nullable(),
  /** The actions of "do it for me" as text, with their progress. */
  forMe: z
    .object({
      actions: z.array(z.object({ text: z.string(), state: z.enum(['waiting', 'running', 'done', 'failed']) })),
      state: z.enum(['offered', 'running', 'done', 'failed']),
      failure: ErrorValue.nullable(),
    })
    .nullable(),
  figures: z.array(z.object({ label: z.string(), value: LessonValue })),
  rows: z.array(LessonResultRow),
  /** Whether `lesson.next` is allowed, or the `reason` why not. */
  next: z.object({ can: z.boolean(), reason: z.string().nullable() }),
});
export type LessonStepView = z.infer<typeof LessonStepView>;

/** The actions that prepare or restore the lab, each with its state. */
export const LessonWork = z.object({
  actions: z.array(z.object({ text: z.string(), state: z.enum(['waiting', 'running', 'done', 'failed']) })),
  failure: ErrorValue.nullable(),
});
export type LessonWork = z.infer<typeof LessonWork>;

/** The open lesson. A host has only one at a time. */
export const LessonRun = z.object({
  id: z.string(),
  title: z.string(),
  chapter: z.object({ number: z.number().int(), title: z.string() }),
  profile: z.object({ id: LessonProfileId, name: z.string() }),
  startedAt: time,
  /**
   * - `preparing`: Jetlab prepares the lab. `step`: the learner is at `index`. `cleaning`: Jetlab restores the lab.
   * - `put-back`: the lesson is over and the lab is restored. After another `lesson.leave` the topic is `null`.
   * - `failed`: Jetlab could not prepare or restore the lab. `lesson.leave` tries again to restore it.
   */
  at: z.enum(['preparing', 'step', 'cleaning', 'put-back', 'failed']),
  index: z.number().int(),
  /**
   * The step at which the lesson would continue if the learner left it now. It can be before the current step, because
   * not every step is an entry point.
   */
  continuesAt: z.number().int(),
  steps: z.array(LessonStepMark),
  step: LessonStepView,
  /** Progress of preparing or restoring the lab; `null` if neither has begun. */
  work: LessonWork.nullable(),
  /**
   * The values for the placeholders in the path or name of the screen element that the current step points at: the
   * stream, consumer, bucket and key for a parameter such as `:stream`, and the node for a role such as `leader`.
   */
  places: z.object({
    stream: z.string().nullable(),
    consumer: z.string().nullable(),
    bucket: z.string().nullable(),
    key: z.string().nullable().optional(),
    /** The last sequence of `stream`. */
    sequence: z.number().nullable().optional(),
    leader: NodeName.nullable(),
    follower: NodeName.nullable(),
    named: NodeName.nullable(),
    down: NodeName.nullable(),
  }),
  /** All measured values, in the order of the steps. */
  values: z.array(z.object({ name: z.string(), label: z.string(), value: LessonValue })),
  /** The learner has finished every step. */
  isDone: z.boolean(),
});
export type LessonRun = z.infer<typeof LessonRun>;

export const LessonProfile = z.object({
  id: LessonProfileId,
  name: z.string(),
  done: z.number().int(),
  started: z.number().int(),
  createdAt: time,
  lastAt: time.nullable(),
});
export type LessonProfile = z.infer<typeof LessonProfile>;
