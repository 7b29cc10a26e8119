import { randomUUID } from 'node:crypto';
import { formatShape } from '#broker/cluster/lab/model/lab-shape.ts';
import type { Persistence } from '#broker/cluster/lab/model/lab.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import type { TimelineAction } from '#features/event/service/with-timeline.ts';
import type { LabState } from '../model/lab-state.ts';
import type { LabStateContext } from './context.ts';
import { tooLarge } from './lab-stores.ts';
import { replaceStores } from './replace.ts';
import type { KeptState } from './saved-state-store.ts';
import { streamsNow } from './streams-now.ts';

/**
 * Replaces the data of the lab, and records that as an action on the timeline. With `keeps`, the old data becomes a
 * saved state.
 */
export async function replaceData(
  context: LabStateContext,
  action: TimelineAction,
  options: Pick<
    Parameters<typeof replaceStores>[1],
    'name' | 'by' | 'from' | 'after' | 'isEmpty' | 'fill' | 'acceptsLoss'
  > & {
    keeps: boolean;
  },
): Promise<{ kept: LabState[] }> {
  const { stores, savedStates } = context;
  const sizes = { persistent: await stores.measure('persistent'), ephemeral: await stores.measure('ephemeral') };
  const streams = await listStreams(context, options.by);
  const keepAs = (persistence: Persistence): KeptState | null => {
    const size = sizes[persistence];
    const isShown = persistence === stores.persistence;
    // A single server with only streams in memory has no files until they are backed up.
    const isEmpty = size.files === 0 && !(isShown && streams.length > 0);
    if (!options.keeps || isEmpty) return null;
    // After a resize, name the saved state after the old shape, which is what users will look for.
    const title = action.kind === 'lab.resize' ? formatShape(context.lab.status.shape) : `Before “${options.name}”`;
    const name = savedStates.freeName(`${title}${isShown ? '' : ' (persistent store)'}`.slice(0, 70));
    const note = isShown ? '' : 'The persistent data from before you started the lab with --ephemeral.';
    return describeState(context, { name, note, kind: 'before', persistence, streams: isShown ? streams : [] }, size);
  };
  if (options.keeps) requireBudget(context, 'The data of the lab', sizes[stores.persistence].bytes);
  const end = context.listener.onAction(action);
  try {
    return { kept: await replaceStores(context, { ...options, keepAs, onReplaced: end.done }) };
  } catch (error) {
    end.refused(error);
    throw error;
  }
}

/** Builds the metadata of a state that is being saved now. */
export function describeState(
  context: LabStateContext,
  options: Pick<LabState, 'name' | 'note' | 'kind' | 'persistence' | 'streams'>,
  size: { bytes: number; files: number },
): KeptState {
  const { lab, setup } = context;
  const state: LabState = {
    ...options,
    id: randomUUID().slice(0, 13),
    notes: '',
    savedAt: Date.now(),
    size: lab.shapes.of(options.persistence),
    version: lab.status.program?.version ?? null,
    ...size,
  };
  const { programs } = lab;
  return { state, account: setup.read('account'), access: setup.read('access'), versions: programs.chosen };
}

/** The streams of the lab, as a saved state lists them. */
export async function listStreams(context: LabStateContext, by: Actor): Promise<LabState['streams']> {
  const { carried } = await context.lab.memory.plan('all');
  const backedUp = carried.map(({ label }) => label);
  return streamsNow(context.hostFor(by), context.streams(), { isRunning: context.lab.runOrNull !== null, backedUp });
}

/** Throws if `bytes` additional bytes would exceed the size limit for all saved states together. */
export function requireBudget(context: LabStateContext, what: string, bytes: number): void {
  const freeBytes = context.budget - context.savedStates.bytes;
  if (bytes > freeBytes) throw tooLarge(what, bytes, freeBytes, 'budget');
}

/** Returns the record that says that this state was the last one saved or restored. */
export function currentOf({ id, name }: LabState, kind: 'saved') {
  return { kind, id, name, since: Date.now() };
}

/** The names of the streams of a state. */
export function namesOf(streams: LabState['streams']): string[] {
  return streams.map(({ name }) => name);
}
