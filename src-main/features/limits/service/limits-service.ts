import { isJetlabError } from '#basics/errors/errors.ts';
import type { ConnectionId } from '#basics/nats/connection.ts';
import { retry } from '#basics/node/wait/index.ts';
import { LAB_ACCOUNT } from '#broker/cluster/access/model/access.ts';
import { OPEN_ACCESS, type LabAccess } from '#broker/cluster/access/model/lab-access.ts';
import { accountId } from '#broker/cluster/config/index.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { SerialQueue } from '#broker/cluster/lab/serial-queue.ts';
import {
  formatLimits,
  NO_LIMITS,
  requireLimits,
  setLimits,
  writeLimits,
} from '#broker/cluster/limits/model/limit-text.ts';
import type { LabLimits, Limits } from '#broker/cluster/limits/model/limits.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { reloadConfig } from '#features/cluster/service/reload-config.ts';
import { restartInTurn } from '#features/cluster/service/restart-in-turn.ts';
import type { InputOf, OutputOf, ValueOf } from '#features/contracts.ts';
import { withTimeline, type ActionListener } from '#features/event/service/with-timeline.ts';
import type { OpenedTarget } from '#features/target/service/target.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import type { LabSetupStore } from '#platform/workspace/lab-setup.ts';
import { limits as limitsPart } from '../contract.ts';
import { changedLimits, restartsFor, tightenedLimits, withoutLimits, withValues } from '../model/change.ts';
import { findConflicts, summarizeConflicts, type Conflict } from '../model/conflicts.ts';
import { limitsError } from '../model/errors.ts';
import { listedStreams, storedStreams } from './held-streams.ts';
import { mqttProblems } from './mqtt-problems.ts';
import { readLimits } from './read-limits.ts';
import { remarksOnLimits } from './remarks.ts';

/** How long to wait for the connection to a restarted server, or for the name of a deleted stream to leave the list. */
const SETTLE_WAIT = { timeoutMs: 2_000, everyMs: 50 };

interface LimitsServiceOptions {
  lab: LabService;
  setup: LabSetupStore;
  listener: ActionListener;
  /** @throws JetlabError `lab-busy` if the nodes must not restart now */
  requireIdle(action: string, by: Actor): void;
  open(id: ConnectionId): Promise<OpenedTarget>;
}

/**
 * Sets the limits of the lab's account and servers. A running server accepts limits that its streams and consumers
 * exceed, but it fails to load those streams and consumers at its next restart. So a limit is set only if everything in
 * the lab fits it.
 */
export class LimitsService {
  readonly served: Served<typeof limitsPart>;
  readonly #options: LimitsServiceOptions;
  readonly #state: Cell<ValueOf<'limits.state'>>;
  readonly #queue = new SerialQueue();

  constructor(options: LimitsServiceOptions) {
    this.#options = options;
    this.#state = new Cell(this.#read());
    // Read the limits again when a saved state is restored, because the state includes limits.
    options.lab.storage.onReplaced(() => this.#state.set(this.#read()));
    options.lab.beforeServers(() => this.#fitToStores());
    this.served = serve(limitsPart, {
      'limits.state': () => this.#state,
      'limits.remarks': async () => {
        const run = options.lab.runOrNull;
        return run === null ? [] : remarksOnLimits(run, this.#limits.values);
      },
      'limits.conflicts': async ({ values }) =>
        (await this.#conflicts(tightenedLimits(this.#limits.values, values))).map(({ text }) => text),
      'limits.write': (input, { actor }) => this.#queue.run(() => this.#write(input, actor)),
      'limits.ofConnection': async ({ id, tier }) => {
        const { target, release } = await options.open(id);
        return readLimits(target.run.account, tier).finally(release);
      },
    });
  }

  async #write(
    { values: wanted, origin, acceptsLoss }: InputOf<'limits.write'>,
    by: Actor,
  ): Promise<OutputOf<'limits.write'>> {
    const { lab, listener, requireIdle } = this.#options;
    const before = this.#limits;
    const next = withValues(before, requireLimits(writeLimits(wanted)), origin);
    const tightened = tightenedLimits(before.values, next.values);
    await this.#requireFit(tightened);
    if (lab.runOrNull === null) {
      this.#keep(next);
      return { how: 'kept', remarks: await this.#mqttRemarks() };
    }
    const restarts = restartsFor(before.values, next.values);
    if (restarts) {
      requireIdle('Another sync_interval', by);
      await lab.memory.requireKept({ stops: 'in-turn', acceptsLoss });
    }
    if (changedLimits(before.values, next.values).length === 0) await this.#reload(next);
    else
      await withTimeline(listener, { kind: 'limits.write', by }, async () => {
        // Make the servers reload the limits, then check the streams again, because a program can create a stream
        // between the first check and the reload. A new sync_interval needs a restart, so it is applied only after that
        // second check.
        await this.#reload({ ...next, values: { ...next.values, sync_interval: before.values.sync_interval } });
        try {
          await this.#requireFit(tightened);
          if (restarts) await this.#restart(next, { by, acceptsLoss });
        } catch (error) {
          // After `memory-not-restored`, the servers run with the new limits.
          if (!isJetlabError(error, 'memory-not-restored')) await this.#reload(before);
          throw error;
        }
      });
    const remarks = [...(await remarksOnLimits(lab.run, next.values)), ...(await this.#mqttRemarks())];
    return { how: restarts ? 'restarted' : 'reloaded', remarks };
  }

  async #mqttRemarks(): Promise<string[]> {
    const { lab, setup } = this.#options;
    return setup.read('listeners')?.mqtt ? mqttProblems(lab, this.#limits.values) : [];
  }

  #restart(limits: LabLimits, restart: { by: Actor; acceptsLoss: boolean | undefined }): Promise<void> {
    const { lab } = this.#options;
    const { access } = lab.run.cluster;
    const change = { change: { access: { ...access, limits } }, before: { access }, ...restart };
    return restartInTurn(lab, change, () => this.#keep(limits));
  }

  async #reload(limits: LabLimits): Promise<void> {
    const { lab } = this.#options;
    const { cluster, account, edges } = lab.run;
    const change = { access: { ...cluster.access, limits } };
    const changed = changedLimits(this.#limits.values, limits.values);
    if (changed.length === 0) await cluster.rewrite(change);
    else await reloadConfig(lab, change);
    this.#keep(limits);
    if (changed.includes('max_payload'))
      await Promise.all([account, ...edges.values()].map((session) => session.refreshMessageLimits()));
  }

  /**
   * Throws unless all existing streams and consumers fit these limits.
   *
   * @throws JetlabError `limits-conflict`, `limits-unchecked`, `lab-not-running`
   */
  async #requireFit(limits: Limits): Promise<void> {
    const conflicts = await this.#conflicts(limits);
    if (conflicts.length === 0) return;
    throw limitsError('limits-conflict', {
      limits: brokenLimits(conflicts),
      conflicts: conflicts.map(({ text }) => text),
      summary: summarizeConflicts(conflicts),
    });
  }

  async #conflicts(limits: Limits): Promise<Conflict[]> {
    if (setLimits(limits).length === 0) return [];
    const { account } = this.#options.lab.run;
    const isTransient = (error: unknown): boolean =>
      isJetlabError(error, 'no-server') || isJetlabError(error, 'limits-unchecked');
    return findConflicts(await retry(() => listedStreams(account), isTransient, SETTLE_WAIT), limits);
  }

  /**
   * Removes the limits that the stored streams exceed, so that the servers can load all streams. Such a conflict can
   * arise if the limits were set while the lab used ephemeral storage.
   */
  async #fitToStores(): Promise<void> {
    const { status, storage } = this.#options.lab;
    const before = this.#limits;
    if (setLimits(before.values).length === 0) return;
    const stores = status.nodes.map((node) => storage.storeDir(node));
    const conflicts = findConflicts(await storedStreams(stores, accountId(this.#access, LAB_ACCOUNT)), before.values);
    const [first] = conflicts;
    if (first === undefined) return;
    const broken = brokenLimits(conflicts);
    this.#keep(withValues(before, withoutLimits(before.values, broken), { from: 'hand' }));
    const text = `Jetlab removed ${broken.join(', ')} from the limits, so that the servers open all stored streams. ${first.text}`;
    status.notices.post('limits-removed', text);
  }

  get #access(): LabAccess {
    return this.#options.setup.read('access') ?? OPEN_ACCESS;
  }

  get #limits(): LabLimits {
    return this.#access.limits ?? NO_LIMITS;
  }

  #keep(limits: LabLimits): void {
    this.#options.setup.write('access', { ...this.#access, limits });
    this.#state.set(this.#read());
  }

  #read(): ValueOf<'limits.state'> {
    const limits = this.#limits;
    return { ...limits, summary: setLimits(limits.values).length === 0 ? null : formatLimits(limits.values) };
  }
}

function brokenLimits(conflicts: readonly Conflict[]): Conflict['limit'][] {
  return [...new Set(conflicts.map(({ limit }) => limit))];
}
