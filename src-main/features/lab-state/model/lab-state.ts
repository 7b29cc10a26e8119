import { z } from 'zod';
import { LabShape } from '#broker/cluster/lab/model/lab-shape.ts';
import { Persistence } from '#broker/cluster/lab/model/lab.ts';

export const LabStateId = z.string().regex(/^[a-z0-9-]{1,64}$/);
/** The name of a saved state, which must be unique. */
export const LabStateName = z.string().trim().min(1).max(80);
export const LabStateNote = z.string().max(500);

/** A stream of the lab at the time of saving. A figure is `null` if no node responded. */
const StateStream = z.object({
  name: z.string(),
  replicas: z.number().int().nullable(),
  messages: z.number().nullable(),
  consumers: z.number().int().nullable(),
  inMemory: z.boolean(),
  /** For a stream in memory: whether the saved state has a backup of it. */
  hasBackup: z.boolean().optional(),
  /** For a stream in memory without a backup: the number of messages that it had. */
  lostMessages: z.number().optional(),
});

/** A saved state of the whole lab: the stored data of all nodes, and the settings of the lab. */
export const LabState = z.object({
  id: LabStateId,
  name: LabStateName,
  /** A one-line note, shown in the list of states. */
  note: LabStateNote,
  /** Longer notes for somebody who presents this state to an audience. */
  notes: z.string().max(20_000),
  savedAt: z.number(),
  /** `saved`: the user saved this state. `before`: Jetlab saved it automatically before it restored another state. */
  kind: z.enum(['saved', 'before']),
  persistence: Persistence,
  /** The shape of the saved lab. Three nodes if missing. */
  size: LabShape.optional(),
  /** Version of nats-server; `null` if the lab had never run. */
  version: z.string().nullable(),
  streams: z.array(StateStream).max(2_000),
  /** Sum of the file sizes. With copy on write, the disk may use less. */
  bytes: z.number(),
  files: z.number().int(),
});
export type LabState = z.infer<typeof LabState>;

/**
 * A sample state of the lab that comes with Jetlab. It has no stored data: Jetlab creates its content in an empty lab
 * with the usual commands.
 */
export const ReadyMadeState = z.object({
  id: LabStateId,
  title: z.string(),
  about: z.string(),
  /** Short descriptions of the content, such as "ORDERS R3, 2,000 messages". */
  holds: z.array(z.string()),
});
export type ReadyMadeState = z.infer<typeof ReadyMadeState>;

export const LabStateWork = z.discriminatedUnion('at', [
  z.object({ at: z.literal('idle') }),
  z.object({
    at: z.literal('working'),
    doing: z.enum(['save', 'restore', 'make', 'resize']),
    name: z.string(),
    /**
     * The current step. `swapping` replaces the data folders, `making` creates streams and their content in the new
     * lab, and `returning` goes back to the old data after a failure.
     */
    step: z.enum(['stopping', 'copying', 'swapping', 'starting', 'making', 'returning']),
    startedAt: z.number(),
    /**
     * The progress of the step, out of `total`: bytes for `copying`, and a count of tasks for `making`. Both are 0 for
     * other steps.
     */
    done: z.number(),
    total: z.number(),
    /** Whether the operation can still be cancelled; `false` once the lab's data has been replaced. */
    canCancel: z.boolean(),
  }),
]);
export type LabStateWork = z.infer<typeof LabStateWork>;
