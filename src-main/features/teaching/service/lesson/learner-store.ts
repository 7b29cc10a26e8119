import type { Database } from 'better-sqlite3';
import { z } from 'zod';
import { parseJson, StateRows } from '#platform/workspace/state-rows.ts';

export const Profile = z.object({ id: z.string(), name: z.string(), createdAt: z.number() });
export type Profile = z.infer<typeof Profile>;

const Value = z.union([z.number(), z.string(), z.boolean()]).nullable();

/** The progress of one learner in one lesson. */
export const LearnerRecord = z.object({
  /**
   * The lesson's title, kept so that the teacher's overview of the class can show it even if the lesson's file is
   * deleted.
   */
  title: z.string(),
  startedAt: z.number(),
  lastAt: z.number(),
  /** The step where the learner continues; `null` if the lesson is not in progress. */
  step: z.string().nullable(),
  doneAt: z.number().nullable(),
  timesDone: z.number().int(),
  /** For each step of the lesson, who did its action: the learner, or Jetlab on request. */
  doneBy: z.record(z.string(), z.enum(['you', 'jetlab'])),
  /** For each step of the lesson, the learner's answer: the id of a choice, or a number. */
  answers: z.record(z.string(), z.union([z.string(), z.number()])),
  /** The values that the lesson has measured, by name, in the order of measurement. */
  values: z.record(z.string(), Value),
  /** The latest measurements with the learner's predictions, for the teacher's overview of the class. */
  results: z.array(
    z.object({
      label: z.string(),
      measured: z.string(),
      predicted: z.string().nullable(),
      isRight: z.boolean().nullable(),
    }),
  ),
});
export type LearnerRecord = z.infer<typeof LearnerRecord>;

/** A lesson in progress, with what Jetlab must undo in the lab when it ends, even after a crash. */
export const OpenLesson = z.object({
  lesson: z.string(),
  title: z.string(),
  streams: z.array(z.string()),
  buckets: z.array(z.string()),
  mappings: z.array(z.string()).default([]),
  design: z.string().optional(),
  /** How many nodes the lab had when the lesson began. */
  nodes: z.number().int().optional(),
  /** The nodes that were down when the lesson began. */
  down: z.array(z.string()),
});
export type OpenLesson = z.infer<typeof OpenLesson>;

const PROFILE = 'learner/';
const RECORD = 'lesson/';
const CURRENT = 'current-learner';
const OPEN = 'open-lesson';

/**
 * Stores the learners and their progress in the database. Each learner has one row for the profile, and one row per
 * lesson.
 */
export class LearnerStore {
  readonly #rows: StateRows;

  constructor(database: Database) {
    this.#rows = new StateRows(database);
  }

  /** The learners, in the order of their creation. */
  profiles(): Profile[] {
    return this.#rows
      .under(PROFILE)
      .flatMap(({ value }) => parseJson(Profile, value) ?? [])
      .toSorted((a, b) => a.createdAt - b.createdAt || a.id.localeCompare(b.id));
  }

  putProfile(profile: Profile): void {
    this.#put(`${PROFILE}${profile.id}`, profile);
  }

  /** Deletes the learner with all progress. */
  removeProfile(id: string): void {
    const keys = [`${PROFILE}${id}`, ...this.#rows.under(`${RECORD}${id}/`).map(({ key }) => key)];
    this.#rows.put(Object.fromEntries(keys.map((key) => [key, null])));
  }

  get current(): string | null {
    return parseJson(z.string(), this.#rows.get(CURRENT));
  }

  set current(id: string) {
    this.#put(CURRENT, id);
  }

  /** The progress of a learner, by lesson id. */
  recordsOf(profile: string): Map<string, LearnerRecord> {
    const prefix = `${RECORD}${profile}/`;
    return new Map(
      this.#rows.under(prefix).flatMap(({ key, value }) => {
        const record = parseJson(LearnerRecord, value);
        return record === null ? [] : [[key.slice(prefix.length), record] as const];
      }),
    );
  }

  putRecord(profile: string, lesson: string, record: LearnerRecord): void {
    this.#put(`${RECORD}${profile}/${lesson}`, record);
  }

  get open(): OpenLesson | null {
    return parseJson(OpenLesson, this.#rows.get(OPEN));
  }

  set open(lesson: OpenLesson | null) {
    this.#put(OPEN, lesson);
  }

  /** Writes a value as JSON. `null` deletes the row. */
  #put(key: string, value: unknown): void {
    this.#rows.put({ [key]: value === null ? null : JSON.stringify(value) });
  }
}
