import { z } from 'zod';
import { PlainShape } from '#broker/cluster/lab/model/lab-shape.ts';
import { CurrentState } from '#features/cluster/model/current-state.ts';
import { ACCEPTS_LOSS } from '#features/cluster/model/memory-loss.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { LabState, LabStateId, LabStateName, LabStateNote, LabStateWork, ReadyMadeState } from './model/lab-state.ts';
import { Resized } from './model/resized.ts';

const Done = z.object({ tookMs: z.number() });

export const labState = {
  /**
   * The saved states (copies of the whole lab's data), newest first. `bytes` is their total size, and `budget` the
   * limit for it.
   */
  'labState.list': topic({
    past: 'live',
    params: z.null(),
    value: z.object({
      states: z.array(LabState),
      readyMade: z.array(ReadyMadeState),
      current: CurrentState.nullable(),
      bytes: z.number(),
      budget: z.number(),
    }),
  }),
  'labState.work': topic({ past: 'live', params: z.null(), value: LabStateWork }),
  /** Stops the lab, copies the stored data of all nodes, and starts the lab again if it was running. */
  'labState.save': command({
    effect: 'write',
    input: z.object({ name: LabStateName, note: LabStateNote, ...ACCEPTS_LOSS }),
    output: Done.extend({ state: LabState }),
  }),
  /**
   * Replaces the data of the lab with a saved state, and starts the lab. The old data is saved as a new state. If
   * `keepsBefore` is `false`, the old data is deleted instead, and `confirm` must be the name of the state to restore.
   */
  'labState.restore': command({
    effect: 'write',
    input: z.object({ id: LabStateId, keepsBefore: z.boolean(), confirm: z.string(), ...ACCEPTS_LOSS }),
    /** `loginChange` describes how the restore changed the lab's logins; `null` if it did not. */
    output: Done.extend({ kept: z.array(LabState), loginChange: z.string().nullable() }),
  }),
  /** Like `labState.restore`, with a ready-made state that comes with Jetlab. */
  'labState.make': command({
    effect: 'write',
    input: z.object({ id: LabStateId, keepsBefore: z.boolean(), confirm: z.string(), ...ACCEPTS_LOSS }),
    output: Done.extend({ kept: z.array(LabState) }),
  }),
  /**
   * Changes the lab's number of nodes or its sites, and moves its streams with their consumers. The earlier lab is kept
   * as a saved state.
   */
  'lab.resize': command({
    effect: 'write',
    input: z.object({
      size: PlainShape,
      /** The streams of the account LAB that keep their replica count when a single node becomes a cluster. */
      keepReplicas: z.array(z.string()).optional(),
      ...ACCEPTS_LOSS,
    }),
    output: Done.extend(Resized.shape),
  }),
  'labState.rename': command({
    effect: 'local',
    input: z.object({ id: LabStateId, name: LabStateName, note: LabStateNote }),
    output: LabState,
  }),
  'labState.setNotes': command({
    effect: 'local',
    input: z.object({ id: LabStateId, notes: z.string().max(20_000) }),
    output: LabState,
  }),
  /** Deletes a saved state. `confirm` must be the state's name. */
  'labState.remove': command({
    effect: 'write',
    input: z.object({ id: LabStateId, confirm: z.string() }),
    output: z.null(),
  }),
  /** Cancels a running save, restore or resize. The lab is then as it was before. */
  'labState.cancel': command({ effect: 'write', input: z.null(), output: z.null() }),
};
