import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { OPEN_ACCESS } from '#broker/cluster/access/model/lab-access.ts';
import { nodesOf } from '#broker/cluster/lab/model/lab-shape.ts';
import type { Persistence } from '#broker/cluster/lab/model/lab.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { CURRENT_STATE_KEY } from '#features/cluster/service/store-keys.ts';
import type { LabSetupStore } from '#platform/workspace/lab-setup.ts';
import type { LabStore } from '#platform/workspace/lab-store.ts';
import { labStateError } from '../model/errors.ts';
import type { LabState } from '../model/lab-state.ts';
import type { LabStores } from './lab-stores.ts';
import type { KeptState, SavedStateStore } from './saved-state-store.ts';
import { makeMoves, type LabSettings, type Swap, type SwapJournal } from './swap.ts';
import type { WorkTracker } from './work-tracker.ts';

export interface ReplaceContext {
  lab: LabService;
  store: LabStore;
  setup: LabSetupStore;
  stores: LabStores;
  savedStates: SavedStateStore;
  journal: SwapJournal;
  work: WorkTracker;
}

interface Replacement {
  name: string;
  by: Actor;
  acceptsLoss: boolean | undefined;
  /** The folder with the new data for each node. It is moved, not copied. */
  from: string;
  after: LabSettings;
  /**
   * Returns the metadata of the saved state in which to keep the old data of this kind of storage, or `null` to delete
   * that data.
   */
  keepAs(persistence: Persistence): KeptState | null;
  /** Whether the new stores are empty, and get their data from `fill`. */
  isEmpty: boolean;
  /** Creates the content of the new lab once it has started. If that fails, the former lab is restored. */
  fill(): Promise<void>;
  /** Called as soon as the replacement can no longer be rolled back. */
  onReplaced(): void;
}

/**
 * Replaces the data of the lab and starts the lab. Resolves with the earlier data as saved states.
 *
 * It stops the lab, writes the journal, renames the folders, starts the lab, fills it, and finally saves or deletes the
 * old data. If the new lab fails, it is stopped, the renames are reversed, and the old lab is started.
 *
 * @throws JetlabError `lab-state-not-restored` with the reason as its cause; then the lab has its old data again
 */
export async function replaceStores(context: ReplaceContext, options: Replacement): Promise<LabState[]> {
  const { lab, journal, work } = context;
  const wasRunning = isOn(lab);
  const before = settingsOf(context);
  work.step('stopping');
  return lab.atRest(options, async (life) => {
    work.pointOfNoReturn();
    work.step('swapping');
    const swap = await planSwap(context, options, before);
    await journal.write(swap);
    try {
      await makeMoves(swap);
      applySettings(context, swap.settings.after);
      work.step('starting');
      await life.start({ isStrict: true });
      await options.fill();
    } catch (error) {
      work.step('returning');
      await life.stop();
      await goBack(context, swap);
      if (wasRunning) await life.start();
      const { message, help } = toErrorData(error, 'labState.restore');
      throw labStateError(
        'lab-state-not-restored',
        { name: options.name, reason: `${message} ${help}` },
        { cause: error },
      );
    }
    lab.status.notices.dismiss('change-interrupted');
    lab.status.publish();
    return settle(context, swap, options.onReplaced);
  });
}

/**
 * How Jetlab handled, at startup, an interrupted replacement of the lab's data. `finished`: it completed the
 * replacement. `unchanged`: there was none, or it was rolled back. `reported`: it was rolled back, and a notice tells
 * the user so.
 */
export type SwapOutcome = 'finished' | 'unchanged' | 'reported';

/** Finishes or rolls back a replacement that was interrupted. Call it before the lab starts. */
export async function finishSwap(context: ReplaceContext): Promise<SwapOutcome> {
  const swap = context.journal.read();
  let outcome: SwapOutcome = 'unchanged';
  if (swap) await context.lab.endEarlierServers();
  if (swap?.towards === 'back') await goBack(context, swap);
  else if (swap?.towards === 'forth' && swap.filling !== undefined) {
    await goBack(context, swap);
    const text = `Jetlab ended during the change to “${swap.filling}”, so the lab is as it was before.`;
    context.lab.status.notices.post('change-interrupted', text);
    context.lab.status.publish();
    outcome = 'reported';
  } else if (swap) {
    await makeMoves(swap);
    await settle(context, swap);
    outcome = 'finished';
  }
  await context.savedStates.clear();
  return outcome;
}

async function planSwap(context: ReplaceContext, options: Replacement, before: LabSettings): Promise<Swap> {
  const { stores, savedStates } = context;
  // The kinds of storage whose data must be moved aside. They always include the storage that gets the new data. They
  // also include ephemeral storage if the lab uses it now, because its data is deleted when the lab stops.
  const going = new Set<Persistence>([
    ...(before.persistence === 'ephemeral' ? (['ephemeral'] as const) : []),
    options.after.persistence,
  ]);
  const moves: Swap['moves'] = [];
  const kept: Swap['kept'] = [];
  for (const persistence of going) {
    const state = options.keepAs(persistence);
    const folder = savedStates.unfinishedPath(`former-${persistence}`);
    if (state) kept.push({ folder, state });
    for (const node of stores.nodesIn(persistence)) {
      const store = stores.path(node, persistence);
      await mkdir(store, { recursive: true, mode: 0o700 });
      moves.push({ from: store, to: join(folder, node) });
    }
  }
  for (const node of nodesOf(options.after.size)) {
    const fresh = join(options.from, node);
    await mkdir(fresh, { recursive: true, mode: 0o700 });
    moves.push({ from: fresh, to: stores.path(node, options.after.persistence) });
  }
  return {
    towards: 'forth',
    ...(options.isEmpty && { filling: options.name }),
    moves,
    kept,
    settings: { before, after: options.after },
  };
}

async function settle(context: ReplaceContext, swap: Swap, onReplaced?: () => void): Promise<LabState[]> {
  const { journal, savedStates } = context;
  await journal.write({ ...swap, towards: 'settle' });
  onReplaced?.();
  for (const { folder, state } of swap.kept) {
    const isThere = savedStates.states.some(({ id }) => id === state.state.id);
    if (!isThere) await savedStates.put(state, folder);
  }
  applySettings(context, swap.settings.after);
  await journal.remove();
  await savedStates.clear();
  return swap.kept.map(({ state }) => state.state);
}

async function goBack(context: ReplaceContext, swap: Swap): Promise<void> {
  const back: Swap = { ...swap, towards: 'back' };
  await context.journal.write(back);
  await makeMoves(back);
  applySettings(context, swap.settings.before);
  await context.journal.remove();
  await context.savedStates.clear();
}

export function settingsOf({ lab, store, setup }: ReplaceContext): LabSettings {
  return {
    persistence: lab.status.persistence,
    size: lab.status.shape,
    persistentSize: lab.shapes.setAside,
    versions: lab.programs.chosen,
    account: setup.read('account'),
    access: setup.read('access'),
    current: store.read(CURRENT_STATE_KEY),
  };
}

function applySettings({ lab, store, setup }: ReplaceContext, settings: LabSettings): void {
  if (lab.status.persistence !== settings.persistence) lab.usePersistence(settings.persistence);
  lab.shapes.use(settings.size, settings.persistentSize);
  setup.write('versions', settings.versions);
  setup.write('account', settings.account ?? { mappings: [], roles: [] });
  // Keep the root secret, from which the NKeys are derived, so that the keys are the same when logins are turned on
  // again.
  setup.write('access', settings.access ?? { ...OPEN_ACCESS, root: setup.read('access')?.root ?? '' });
  store.write(CURRENT_STATE_KEY, settings.current);
  lab.storage.replaced();
}

export function isOn(lab: LabService): boolean {
  return lab.status.intent === 'running' || lab.status.intent === 'starting';
}
