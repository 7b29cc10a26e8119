import { mkdir, rename } from 'node:fs/promises';
import { join, relative } from 'node:path';
import type { JetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { replicationOn } from '#features/stream/service/snapshot/scale-up.ts';
import { clusterError } from '../../model/errors.ts';
import { lackingMajority, planRestart, type RestartPlan, type Stops } from '../../model/memory-loss.ts';
import { untilApiAnswers } from '../api-answers.ts';
import type { ClientBlock } from '../client-block.ts';
import type { LabPoller } from '../lab-poller.ts';
import type { LabStorage } from '../lab-storage.ts';
import { removeFolder } from '../storage.ts';
import { heldStreams, type HoldingLab } from './held-streams.ts';
import { backUp, hasBackups, restoreAll } from './memory-backups.ts';

interface Lab extends HoldingLab {
  readonly watch: LabPoller;
  readonly storage: LabStorage;
  readonly clientBlock: ClientBlock;
}

export interface Restart {
  stops: Stops;
  /** Whether the user has accepted what `restart-loses-data` names. */
  acceptsLoss: boolean | undefined;
  /** The version of nats-server that the restarted nodes get, if it is another one. */
  version?: string | undefined;
}

/**
 * Carries the streams in memory over the restarts that Jetlab causes.
 *
 *     block the clients ── back up ── restart ── restore ── let the clients in
 *
 * The backups lie in the store of the first node. So they are part of a saved state, stay with the persistent data
 * while the lab is ephemeral, and are restored at the next start if Jetlab is killed in between.
 */
export class LabMemory {
  readonly #lab: Lab;
  readonly #backupsDir: string;
  #failure: JetlabError | null = null;
  #restarts = 0;

  /** @param backupsDir where the backups go that could not be restored */
  constructor(lab: Lab, backupsDir: string) {
    this.#lab = lab;
    this.#backupsDir = backupsDir;
  }

  /** Whether backups wait for their restore. Clients must be blocked until it is done. */
  get isPending(): boolean {
    return hasBackups(this.#dir);
  }

  /** Whether a change that restarts servers is in progress. */
  get isRestarting(): boolean {
    return this.#restarts > 0;
  }

  async plan(stops: Stops, version = this.#lab.status.program?.version ?? ''): Promise<RestartPlan> {
    return planRestart(await heldStreams(this.#lab), stops, version);
  }

  /** The labels of the streams in memory that a restarted node gets from the other nodes. */
  async replicated(): Promise<string[]> {
    const streams = await heldStreams(this.#lab);
    return streams.filter(({ isInMemory, replicas }) => isInMemory && replicas > 1).map(({ label }) => label);
  }

  /** @throws JetlabError `restart-needs-nodes`, `restart-loses-data` */
  async requireKept({ stops, acceptsLoss, version }: Restart): Promise<RestartPlan> {
    const { status } = this.#lab;
    const streams = await heldStreams(this.#lab);
    const lacking = lackingMajority(streams, stops);
    const down = status.allNodes.filter((node) => !('pid' in status.state(node)));
    if (lacking.length > 0 && down.length > 0) throw clusterError('restart-needs-nodes', { streams: lacking, down });
    const plan = planRestart(streams, stops, version ?? status.program?.version ?? '');
    if (plan.loss !== null && !acceptsLoss) throw clusterError('restart-loses-data', { loss: plan.loss });
    return plan;
  }

  /**
   * Runs `work`, which restarts servers, and keeps the streams in memory. If a backup fails, `work` does not run.
   *
   * @throws JetlabError `restart-loses-data`, `memory-not-restored`
   */
  across<T>(restart: Restart, work: () => Promise<T>): Promise<T> {
    return this.#reportingFailure(() => this.#backedUp(restart, work));
  }

  /**
   * Like `across`, for a stop of the whole lab. The start that `whileStopped` causes restores the backups, and clients
   * are not blocked after it.
   */
  acrossStop<T>(
    acceptsLoss: boolean | undefined,
    stop: () => Promise<void>,
    whileStopped: () => Promise<T>,
  ): Promise<T> {
    return this.#reportingFailure(async () => {
      await this.#backedUp({ stops: 'all', acceptsLoss }, stop);
      return whileStopped();
    });
  }

  /** Restores the backups that wait. What the servers refuse is moved among the user's backups, and named in a notice. */
  async restore(): Promise<void> {
    if (!this.isPending) return;
    const { run, status } = this.#lab;
    const dir = this.#dir;
    await untilApiAnswers(run.account, run.over.signal);
    const unrestored = await restoreAll(run, dir, replicationOn(this.#lab)).catch((error: unknown) => {
      // The lab was stopped meanwhile, so its next start restores them.
      run.over.signal.throwIfAborted();
      return [{ label: 'the streams in memory', folder: dir, reason: toErrorData(error, 'stream.restore').message }];
    });
    if (unrestored.length === 0) {
      await removeFolder(dir);
      return this.#lab.watch.refresh();
    }
    const kept = join(this.#backupsDir, `memory-${Date.now()}`);
    await mkdir(this.#backupsDir, { recursive: true, mode: 0o700 });
    await rename(dir, kept);
    this.#failure = clusterError('memory-not-restored', {
      streams: unrestored.map(({ folder, ...rest }) => ({ ...rest, folder: join(kept, relative(dir, folder)) })),
    });
    status.notices.post('memory-not-restored', `${this.#failure.message} ${this.#failure.help}`);
    status.publish();
  }

  async #backedUp<T>(restart: Restart, work: () => Promise<T>): Promise<T> {
    const lab = this.#lab;
    const { carried } = await this.requireKept(restart);
    if (carried.length === 0 || this.isPending) return work();
    return lab.clientBlock.during(async () => {
      // Plan again, because a client can have created a stream before it was blocked.
      await backUp(lab.run, (await this.requireKept(restart)).carried, this.#dir);
      try {
        return await work();
      } finally {
        if (lab.status.intent === 'running') await this.restore();
      }
    });
  }

  /** A start of the lab succeeds even if its restore fails. The command that has caused the start must not. */
  async #reportingFailure<T>(work: () => Promise<T>): Promise<T> {
    const earlier = this.#failure;
    this.#restarts += 1;
    const done = await work().finally(() => (this.#restarts -= 1));
    if (this.#failure !== null && this.#failure !== earlier) throw this.#failure;
    return done;
  }

  get #dir(): string {
    const { storage, status } = this.#lab;
    return join(storage.storeDir(status.allNodes[0] ?? 'n1'), 'memory');
  }
}
