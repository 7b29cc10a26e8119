import { join } from 'node:path';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { NO_LISTENER, type LabListener } from '#features/cluster/service/lab-listener.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { removeFolder } from '#features/cluster/service/storage.ts';
import { CURRENT_STATE_KEY } from '#features/cluster/service/store-keys.ts';
import type { Host, ValueOf } from '#features/contracts.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { requireConfirmed } from '#platform/rpc/require-confirmed.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import type { Workspace } from '#platform/workspace/workspace.ts';
import { labState as labStatePart } from '../contract.ts';
import { labStateError } from '../model/errors.ts';
import type { LabStateContext } from './context.ts';
import { LabStores } from './lab-stores.ts';
import { readReadyMade, summaryOf, type ReadyMade } from './ready-made/read-ready-made.ts';
import { finishSwap, settingsOf, type SwapOutcome } from './replace.ts';
import { moveStreams, MOVING, reshapeLab } from './reshape-lab.ts';
import { loadReadyMade, reportingLogins, restoreState } from './restore-state.ts';
import { saveState } from './save-state.ts';
import { SavedStateStore } from './saved-state-store.ts';
import { SwapJournal, type LabSettings } from './swap.ts';
import { WorkTracker } from './work-tracker.ts';

/** Limit for the size of all states of a workspace. */
const BUDGET_BYTES = 8_000_000_000;

interface LabStateServiceOptions {
  lab: LabService;
  workspace: Workspace;
  /** The folder of the states that come with Jetlab. */
  readyMadeDir: string;
  streams(): readonly StreamSummary[];
  /**
   * Returns the host's API for this actor. It is used to create ready-made states, and to check whether the lab is
   * busy.
   */
  hostFor(actor: Actor): Host;
  listener?: LabListener;
  budget?: number;
}

/**
 * Saves the data of the whole lab under a name and restores it, loads the sample states that come with Jetlab, and
 * resizes the lab.
 */
export class LabStateService {
  readonly served: Served<typeof labStatePart>;
  readonly #options: LabStateServiceOptions;
  readonly #context: LabStateContext;
  /** The ready-made states. Loaded on first use, because the start of the lab does not need them. */
  #readyMade: ReadyMade[] | null = null;
  readonly #list;

  constructor(options: LabStateServiceOptions) {
    const { lab, workspace } = options;
    this.#options = options;
    const savedStates = new SavedStateStore(workspace.files.labStates);
    this.#context = {
      lab,
      store: workspace.lab,
      setup: workspace.setup,
      stores: new LabStores(lab, workspace.files),
      savedStates,
      journal: new SwapJournal(join(savedStates.dir, 'swap.json')),
      work: new WorkTracker(),
      listener: options.listener ?? NO_LISTENER,
      budget: options.budget ?? BUDGET_BYTES,
      streams: options.streams,
      hostFor: options.hostFor,
    };
    this.#list = new Cell<ValueOf<'labState.list'>>(
      { states: [], readyMade: [], current: null, bytes: 0, budget: this.#context.budget },
      { onWatched: () => this.#notify() },
    );
    lab.onRun(() => this.#notify());
    this.served = serve(labStatePart, {
      'labState.list': () => this.#list,
      'labState.work': () => this.#context.work.cell,
      'labState.save': (input, { actor }) => this.#timed(() => saveState(this.#context, input, actor)),
      'labState.restore': (input, { actor }) =>
        this.#timed(() => reportingLogins(this.#context, () => restoreState(this.#context, input, actor))),
      'labState.make': (input, { actor }) =>
        this.#timed(() => loadReadyMade(this.#context, this.#requireReadyMade(input.id), input, actor)),
      'lab.resize': (input, { actor }) => this.#timed(() => reshapeLab(this.#context, input, actor)),
      'labState.rename': ({ id, name, note }) => {
        savedStates.requireFreeName(name, id);
        return this.#reported(savedStates.change(id, { name, note }));
      },
      'labState.setNotes': ({ id, notes }) => this.#reported(savedStates.change(id, { notes })),
      'labState.remove': async ({ id, confirm }) => {
        requireConfirmed(confirm, savedStates.require(id).state.name);
        await this.#reported(savedStates.remove(id));
      },
      'labState.cancel': () => this.#context.work.cancel(),
    });
  }

  /**
   * Completes or rolls back a replacement of the lab's data that an earlier host left unfinished. Call it before the
   * lab starts.
   */
  async open(): Promise<SwapOutcome> {
    const outcome = this.#context.setup.isKnown ? await finishSwap(this.#context) : 'unchanged';
    const { savedStates, lab } = this.#context;
    await removeFolder(join(savedStates.dir, MOVING));
    for (const name of savedStates.unreadable) {
      const text = `Jetlab cannot read the state.json of ${join(savedStates.dir, name)}, so it does not list that saved state.`;
      lab.status.notices.post(`state-${name}`, text);
      lab.status.publish();
    }
    this.#notify();
    return outcome;
  }

  /** Shuts the service down. Cancels a running copy, but waits for a replacement of the lab's data that has begun. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.#context.work.close();
  }

  /**
   * Applies new login settings that rename accounts on the servers. Streams belong to an account, so they are backed up
   * and restored under the new names.
   */
  async changeAccess(
    next: Pick<LabSettings, 'account' | 'access'>,
    by: Actor,
    acceptsLoss: boolean | undefined,
  ): Promise<{ emptied: string[] }> {
    const after = { ...settingsOf(this.#context), ...next };
    return moveStreams(this.#context, { kind: 'access.restart', by }, { name: 'other logins', after, acceptsLoss });
  }

  async #timed<T extends object>(work: () => Promise<T>): Promise<T & { tookMs: number }> {
    const startedAt = performance.now();
    const done = await this.#reported(work());
    return { ...done, tookMs: Math.round(performance.now() - startedAt) };
  }

  async #reported<T>(change: Promise<T>): Promise<T> {
    try {
      return await change;
    } finally {
      this.#notify();
    }
  }

  #listNow() {
    const { savedStates, store } = this.#context;
    const current = store.read(CURRENT_STATE_KEY);
    const { states, bytes } = savedStates;
    return { states, readyMade: this.#allReadyMade().map(summaryOf), current, bytes, budget: this.#context.budget };
  }

  #requireReadyMade(id: string): ReadyMade {
    const plan = this.#allReadyMade().find((item) => item.id === id);
    if (plan === undefined) throw labStateError('lab-state-unknown', { id });
    return plan;
  }

  #allReadyMade(): ReadyMade[] {
    return (this.#readyMade ??= readReadyMade(this.#options.readyMadeDir));
  }

  #notify(): void {
    if (this.#list.isWatched) this.#list.set(this.#listNow());
  }
}
