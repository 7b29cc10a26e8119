import { z } from 'zod';
import { LessonAction } from './action.ts';
import { Condition } from './condition.ts';
import { LabBucket, LabStream, LabSubject, LESSON_DESIGN, ValueName } from './names.ts';
import { POINT_NAMES } from './points.ts';
import { readingWith } from './reading.ts';

/** Id of a lesson, and the name of its file: `kill-versus-stop`. */
export const LessonId = z.string().regex(/^[a-z0-9][a-z0-9-]{0,47}$/, 'an id of small letters, digits and -');
export const StepId = z.string().regex(/^[a-z0-9][a-z0-9-]{0,31}$/, 'an id of small letters, digits and -');

export const line = (max: number) =>
  z
    .string()
    .min(1)
    .max(max)
    .regex(/^[^\n]*$/, 'one line');
/**
 * A text of a lesson. It can have paragraphs, lists, tables, **bold** and `code`. `{{name}}` shows a measured value.
 */
export const text = z.string().min(1).max(4_000);

/**
 * A value that the lesson reads from the lab and stores under a name. `at` says whether it is read at the beginning or
 * at the end of the step.
 */
export const Measure = readingWith({
  name: ValueName,
  /** The label on screens: "Longest gap without an ack". */
  label: line(80),
  at: z.enum(['begin', 'end']).optional(),
});
export type Measure = z.infer<typeof Measure>;

export const Figure = readingWith({ label: line(60) });
export type Figure = z.infer<typeof Figure>;

export const actions = z.array(LessonAction).max(20);

const common = {
  id: StepId,
  title: line(80),
  text: text.optional(),
  /** The element of Jetlab's window that the step points at, such as `streams.list`. */
  point: z.enum(POINT_NAMES).optional(),
  /** Opens the screen of this element instead, for example behind the publish drawer. */
  screen: z.enum(POINT_NAMES).optional(),
  /** Notes for the person who presents the lesson. */
  notes: text.optional(),
  measure: z.array(Measure).max(12).default([]),
  figures: z.array(Figure).max(6).default([]),
  /**
   * The actions that bring a freshly prepared lab to the state in which this step begins. A step that has them is an
   * entry point: a learner can continue or repeat the lesson from here. The first step is always an entry point.
   */
  enter: actions.optional(),
};

export const Choice = z.strictObject({
  id: StepId,
  text: line(160),
  right: z.boolean().default(false),
  /** An explanation of this choice, shown after the value was measured. */
  because: text.optional(),
});

export const NumberAsked = z.strictObject({
  unit: z.enum(['ms', 's', 'messages', 'nodes', 'times', 'sequence']),
  min: z.number(),
  max: z.number(),
  /** The measured value that the prediction is compared with. */
  near: ValueName,
  /** The tolerance: a prediction is right if it differs from the measured value by at most this much. */
  within: z.number().min(0),
});

/** One line that says what the step waits for: "Waiting for {{victim}} to die". */
const waits = line(80).optional();

export const LessonStep = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('explain'), ...common, text }),
  z.strictObject({
    kind: z.literal('predict'),
    ...common,
    question: line(200),
    choices: z.array(Choice).min(2).max(5).optional(),
    number: NumberAsked.optional(),
  }),
  z.strictObject({
    kind: z.literal('do'),
    ...common,
    text,
    until: Condition,
    waits,
    forMe: actions.min(1),
  }),
  z.strictObject({ kind: z.literal('observe'), ...common, text, until: Condition.optional(), waits }),
  z.strictObject({ kind: z.literal('check'), ...common, until: Condition, waits }),
  z.strictObject({
    kind: z.literal('results'),
    ...common,
    text,
    rows: z
      .array(z.strictObject({ value: ValueName, prediction: StepId.optional() }))
      .min(1)
      .max(10),
  }),
]);
export type LessonStep = z.output<typeof LessonStep>;

export const SeesIcon = z.enum([
  'leader',
  'clock',
  'storage',
  'check',
  'message',
  'people',
  'link',
  'key',
  'fault',
  'loss',
]);

/** Everything that a lesson creates or breaks. It cannot change anything else. */
export const Changes = z.strictObject({
  streams: z.array(LabStream).max(6).default([]),
  buckets: z.array(LabBucket).max(4).default([]),
  /** Subjects that the servers map while the lesson is open. */
  mappings: z.array(LabSubject).max(4).default([]),
  /** The design that the lesson draws and plays. */
  design: z.literal(LESSON_DESIGN).optional(),
  /** A short text about what the lesson does to nodes and links. If it is left out, the lesson must not change them. */
  cluster: line(100).optional(),
});
export type Changes = z.output<typeof Changes>;

/** The YAML file of a lesson. */
export const LessonFile = z.strictObject({
  jetlab: z.literal('lesson'),
  version: z.literal(1),
  id: LessonId,
  title: line(60),
  summary: line(120),
  chapter: z.strictObject({ number: z.number().int().min(1).max(99), title: line(60) }),
  /** The position of the lesson in its chapter. */
  order: z.number().int().min(1).max(999).default(100),
  goal: text,
  minutes: z.number().int().min(1).max(120),
  nodes: z.union([z.literal(1), z.literal(3)]),
  /** The lab shape that the lesson needs, as the argument of `jetlab resize`. */
  lab: z.enum(['regions', 'edge']).optional(),
  /**
   * The sample programs need a lab without logins and TLS. With `optional`, the lesson runs in any other lab without
   * the steps that run or show them.
   */
  programs: z.literal('optional').optional(),
  requires: z.array(LessonId).max(8).default([]),
  sees: z
    .array(z.strictObject({ icon: SeesIcon, text: line(100) }))
    .min(1)
    .max(6),
  changes: Changes,
  setUp: actions.default([]),
  steps: z.array(LessonStep).min(2).max(40),
});
export type LessonFile = z.output<typeof LessonFile>;
