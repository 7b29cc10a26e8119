import { z } from 'zod';
import { Guess } from '../model/lecture/classroom.ts';
import { LessonPrediction, LessonText } from '../model/lesson/lesson.ts';

/**
 * Everything that the page of a learner can exchange with Jetlab. It is no part of the contract between windows and the
 * host, and a learner cannot reach that contract through this one.
 *
 *     GET  /                    the page and its files
 *     POST /join                JoinRequest  ──> JoinAnswer
 *     GET  /page?learner=ID     ClassPage
 *     POST /guess               GuessRequest
 */
export const JoinRequest = z.strictObject({ code: z.string().max(20) });
export interface JoinAnswer {
  learner: string;
}
export const GuessRequest = z.strictObject({ learner: z.string().max(40), round: z.number().int(), value: Guess });
export type GuessRequest = z.infer<typeof GuessRequest>;

const row = z.object({ label: z.string(), value: z.string() });

/** The content of a learner's page: what the audience sees of the lecture, reduced to fit a phone. */
export const ClassPage = z.object({
  lecture: z.string(),
  scene: z.string(),
  /** `blank`: the presenter has blanked the screen. `replay`: the audience's screen shows a replay. */
  shows: z.enum(['lab', 'blank', 'replay']),
  text: LessonText,
  nodes: z.array(
    z.object({ name: z.string(), state: z.enum(['up', 'paused', 'down', 'starting']), leads: z.boolean() }),
  ),
  /** The last event, in a sentence. */
  caption: z.string().nullable(),
  figures: z.array(row),
  question: z
    .object({
      /** A number that changes when the question is asked again. */
      round: z.number().int(),
      ask: z.string(),
      asks: LessonPrediction.shape.asks,
      isOpen: z.boolean(),
      mine: Guess.nullable(),
      guesses: z.number().int(),
    })
    .nullable(),
  /** What was measured, and what the class had guessed. */
  answer: z
    .object({
      text: LessonText,
      rows: z.array(row),
      tally: z.array(z.object({ text: z.string(), count: z.number(), isRight: z.boolean().nullable() })),
    })
    .nullable(),
});
export type ClassPage = z.infer<typeof ClassPage>;
