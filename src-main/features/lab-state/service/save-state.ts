import { join } from 'node:path';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { measureFolder } from '#features/cluster/service/storage.ts';
import { CURRENT_STATE_KEY } from '#features/cluster/service/store-keys.ts';
import type { InputOf } from '#features/contracts.ts';
import type { LabState } from '../model/lab-state.ts';
import type { LabStateContext } from './context.ts';
import { copyStore } from './copy-stores.ts';
import { currentOf, describeState, listStreams, namesOf, requireBudget } from './keep-state.ts';
import { requireDisk } from './lab-stores.ts';
import { isOn } from './replace.ts';
import { requireIdle } from './require-idle.ts';
import type { KeptState } from './saved-state-store.ts';
import { untilLed } from './until-led.ts';

/** Saves the data of the lab under a name. The lab is stopped while it is copied. */
export async function saveState(
  context: LabStateContext,
  { name, note, acceptsLoss }: InputOf<'labState.save'>,
  by: Actor,
): Promise<{ state: LabState }> {
  const { lab, savedStates, stores, work } = context;
  savedStates.requireFreeName(name);
  requireIdle(context.hostFor(by), `Saving “${name}”`);
  return work.run('save', name, async (signal) => {
    await lab.memory.requireKept({ stops: 'all', acceptsLoss });
    const size = await stores.measure(stores.persistence);
    requireBudget(context, `“${name}”`, size.bytes);
    await requireDisk(savedStates.dir, `“${name}”`, size.bytes);
    const streams = await listStreams(context, by);
    const kept = describeState(context, { name, note, kind: 'saved', persistence: stores.persistence, streams }, size);
    const wasRunning = isOn(lab);
    const end = context.listener.onAction({ kind: 'labState.save', by, name });
    work.step('stopping');
    return lab
      .atRest({ by, acceptsLoss }, async (life) => {
        try {
          signal.throwIfAborted();
          const state = await copyOut(context, kept, signal);
          context.store.write(CURRENT_STATE_KEY, currentOf(state, 'saved'));
          end.done();
          return { state };
        } finally {
          work.step('starting');
          if (wasRunning) {
            await life.start();
            await untilLed(context.hostFor(by), namesOf(streams));
          }
        }
      })
      .catch((error: unknown) => {
        // If `end.done` was already called, this call has no effect. So the state counts as saved even if the lab then
        // fails to start again.
        end.refused(error);
        throw error;
      });
  });
}

/**
 * Copies the data of the stopped lab into a saved state. The state exists only once its folder is renamed at the end.
 */
async function copyOut(context: LabStateContext, kept: KeptState, signal: AbortSignal): Promise<LabState> {
  const { savedStates, stores, work } = context;
  const { persistence } = kept.state;
  const folder = savedStates.unfinishedPath(`new-${kept.state.id}`);
  // Measure the size again, because the servers write data while they stop.
  const { bytes } = await stores.measure(persistence);
  work.step('copying', bytes);
  try {
    for (const node of stores.nodes) {
      const onBytes = (more: number) => work.more(more);
      await copyStore(stores.path(node, persistence), join(folder, node), { signal, onBytes });
    }
    const whole = await measureFolder(folder);
    const state = { ...kept.state, bytes: whole.bytes, files: whole.files };
    work.pointOfNoReturn();
    await savedStates.put({ ...kept, state }, folder);
    return state;
  } finally {
    await savedStates.clear();
  }
}
