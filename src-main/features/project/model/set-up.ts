import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { visibleText } from '#basics/text/visible-text.ts';
import { AssetChange } from '#features/config/model/asset-change.ts';

/** A difference between the project's files and its lab. */
export const ProjectChange = AssetChange.extend({
  /** The path of the file that describes the asset, relative to the project's folder. */
  file: z.string(),
});
export type ProjectChange = z.infer<typeof ProjectChange>;

/** What a set-up may do. Without `apply`, it only creates what is missing. */
export const SetUpOptions = z.object({
  apply: z.boolean().default(false),
  /** The names of the changes that the user has confirmed. Only changes with a `question` need confirmation. */
  confirm: z.array(z.string()).default([]),
  /**
   * The values of the environment variables that `project.variables` lists, from the caller's environment. The host
   * keeps running between commands, so its own environment may be outdated.
   */
  variables: z.record(z.string(), z.string()).optional(),
});
export type SetUpOptions = z.infer<typeof SetUpOptions>;

/** How the lab differs from the project's files. */
export const SetUpPlan = z.object({
  changes: z.array(ProjectChange),
  /** Probable mistakes in the files, and what was left out, as sentences. */
  remarks: z.array(z.string()),
  /** The errors for whatever could not be compared or changed. Each message begins with the file that it is about. */
  failures: z.array(ErrorValue),
});
export type SetUpPlan = z.infer<typeof SetUpPlan>;

/** The result of a set-up. `changes` lists the changes that it has not made. */
export const SetUp = SetUpPlan.extend({
  /** What was created: "the stream ORDERS". */
  made: z.array(z.string()),
  /** The updates and deletions that were made. */
  applied: z.array(ProjectChange),
  /** `changes` and `remarks` as one list of sentences. */
  differs: z.array(z.string()),
});
export type SetUp = z.infer<typeof SetUp>;

/** Names what a change affects, for use in a sentence: "the stream ORDERS", "the first messages". */
export function titleOf({ kind, name }: Pick<ProjectChange, 'kind' | 'name'>): string {
  return name === '' ? `the ${kind}` : `the ${kind} ${name}`;
}

/**
 * Whether the user can undo this change. That is so for changes that are applied through Jetlab's designer, which keeps
 * a history of them.
 */
export function isUndoable({ kind, does }: ProjectChange): boolean {
  const isBucket = kind === 'bucket' || kind === 'object store';
  return isBucket ? does === 'update' : /^(?:stream|consumer|mapping|role)$/.test(kind);
}

/** Formats where a change is declared: "design.yaml, line 12". */
export function sourceOf({ file, line }: Pick<ProjectChange, 'file' | 'line'>): string {
  return line === null ? file : `${file}, line ${line}`;
}

/** Describes a pending change in one sentence. */
export function describeChange(change: ProjectChange): string {
  const { does, fields, file, refused } = change;
  const title = titleOf(change);
  if (does === 'create') return `The lab lacks ${title} of ${file}.`;
  if (does === 'delete') return `The lab has ${title}, which ${file} no longer has.`;
  const values = fields.map(({ field, from, to }) => `${field} is ${from}, not ${to}`).join('; ');
  const refusal = refused.length === 0 ? '' : ` The server refuses this: ${refused.join('; ')}.`;
  return `The lab is not as ${file} says about ${title}: ${values}.${refusal}`;
}

/** Formats the line that tells the user that a file, variable or secret was read from outside the project's folder. */
export function formatOutsideRead(name: string): string {
  return `Read from outside the project: ${visibleText(name)}`;
}
