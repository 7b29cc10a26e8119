import { z } from 'zod';
import { CaseArrival } from './case.ts';

/** The workspace's project, as a window shows it. */
export const ProjectView = z.object({
  name: z.string(),
  /** The path of its `jetlab.yaml`. */
  file: z.string(),
  /** The errors in `jetlab.yaml`. If there are any, the whole file is ignored. */
  problems: z.array(z.object({ line: z.number(), column: z.number(), text: z.string() })),
  /** Sentences about probable mistakes in `jetlab.yaml`, and about payload schemas that cannot be used. */
  remarks: z.array(z.string()),
  /** The id of the project's design among the designs of the workspace; `null` if it has none. */
  design: z.string().nullable(),
  /** A value that changes whenever one of the files that a set-up reads is changed. */
  version: z.string(),
  /** How many set-ups this host has finished. */
  setUps: z.number().int(),
  /** For a project that was unpacked from a case file: the progress of loading the case's data. Otherwise `null`. */
  arrival: CaseArrival.nullable(),
});
export type ProjectView = z.infer<typeof ProjectView>;

/** A project that was started on this computer, or the lab without a project. */
export const KnownProject = z.object({
  workspace: z.string(),
  /** `name` and `folder` are `null` for the lab without a project. */
  name: z.string().nullable(),
  folder: z.string().nullable(),
  /** When its lab has last written to its log, in milliseconds since the epoch. */
  usedAt: z.number(),
  isRunning: z.boolean(),
  isCurrent: z.boolean(),
});
export type KnownProject = z.infer<typeof KnownProject>;
