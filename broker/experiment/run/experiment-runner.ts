import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { Injection, NodeAim } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { check } from '../check/check.ts';
import type { History } from '../history/history.ts';
import { nodeOf } from './aims.ts';
import { jobsOf } from './client-jobs.ts';
import { ClientsProcess } from './clients-process.ts';
import { makeWhole, readHistory, stopLoad, WHOLE_MS } from './end-run.ts';
import { playSteps } from './play-steps.ts';
import { RunState, type RunnerOptions } from './run-state.ts';
import { preferLeader, replicasOf, setUp, tearDown } from './stream-setup.ts';

/** The time limit for switching the nodes to another nats-server. It allows for a rolling restart of five nodes. */
const SERVERS_MS = 180_000;
const MOVE_MS = 10_000;

/**
 * Runs one experiment on a running lab, in this order:
 *
 * 1. Creates the stream and runs the experiment's steps. If a step fails or the run is stopped, the rest is skipped.
 * 2. Clears the faults, and waits until every replica is up to date.
 * 3. Stops the publishers, and waits until the consumers are idle.
 * 4. Reads every replica, computes the verdict and deletes the stream.
 *
 * The runner always clears its faults.
 */
export class ExperimentRunner {
  readonly #options: RunnerOptions;
  readonly #run: RunState;
  #isAbandoned = false;
  #isTakenDown = false;

  constructor(options: RunnerOptions) {
    this.#options = options;
    this.#run = new RunState(options);
  }

  /**
   * Resolves with the history, and reports the verdict to the tracker. Rejects if the experiment could not be run; its
   * faults are cleared in this case too.
   */
  async run(): Promise<History> {
    const { tracker, context, file, runId, leader, peers } = this.#options;
    const run = this.#run;
    try {
      if (file.servers !== undefined) await this.#useServers(file.servers);
      if (file.users.length > 0) await run.guests.begin();
      const nodes = await setUp(context, file, runId, leader, peers);
      await this.#awaitLeader();
      if (leader !== undefined && nodes.includes(leader)) {
        await this.#moveLeader(leader);
        await Promise.all(file.consumers.map(({ name }) => this.#moveLeader(leader, name)));
      }
      run.clients = this.#launch();
      tracker.turn('running');
      await playSteps(run);
      tracker.turn('healing');
      await makeWhole(run);
      await stopLoad(run);
      tracker.turn('reading');
      const history = await readHistory(
        run,
        run.hasChangedMembers ? await replicasOf(context, file.stream.name) : nodes,
      );
      tracker.judged(history, check(history));
      return history;
    } catch (error) {
      tracker.failed(toErrorData(error, 'The experiment'));
      throw error;
    } finally {
      await run.healAll();
      run.close();
      // If the deletion below fails, Jetlab deletes the stream at the next start of the lab, or before the next run.
      const tries = this.#isAbandoned ? 'once' : 'patiently';
      this.#isTakenDown = await tearDown(context, { name: file.stream.name, runId, tries }).then(
        () => true,
        () => false,
      );
    }
  }

  /** Whether the stream of the run was deleted at the end. */
  get isTakenDown(): boolean {
    return this.#isTakenDown;
  }

  /**
   * Ends the run at once, without reading the stream and without a verdict. Call this when the lab is about to stop.
   */
  abandon(): void {
    this.#isAbandoned = true;
    this.#run.clients?.abandon('The lab was stopped while the experiment ran');
  }

  async #useServers(version: string): Promise<void> {
    const { faults } = this.#options.context;
    const ended: Injection[] = [];
    const stop = faults.onChange((injection) => injection.endedAt !== null && ended.push(injection));
    try {
      const { id } = await faults.inject({ kind: 'cluster.rolling-restart', version }, null);
      const of = (): Injection | undefined => ended.find((item) => item.id === id);
      await this.#run.until(() => ({ holds: of() !== undefined, evidence: '' }), SERVERS_MS);
      if (of()?.proof.state !== 'proved')
        throw new Error(`The nodes do not run nats-server ${version}: ${of()?.proof.evidence ?? 'it took too long'}`);
    } finally {
      stop();
    }
  }

  /**
   * Waits until the stream has a leader and every replica is up to date, because the steps may aim at a role such as
   * "the leader".
   */
  async #awaitLeader(): Promise<void> {
    const { watch } = this.#run;
    const seen = await this.#run.until(() => ({ holds: watch.wholeness.isWhole, evidence: '' }), WHOLE_MS);
    if (!seen.holds)
      throw new Error(
        `Not every replica of ${this.#options.file.stream.name} is up to date: ${watch.wholeness.evidence}`,
      );
  }

  /** Asks the stream or a consumer to elect this node. If another node is elected, the run continues with that one. */
  async #moveLeader(node: NodeName, consumer?: string): Promise<void> {
    const { context, file } = this.#options;
    const group = consumer === undefined ? `stream/${file.stream.name}` : `consumer/${file.stream.name}/${consumer}`;
    const leader = { by: 'leader', group } as const;
    const leads = () => nodeOf(leader, this.#run.watch.replicaReports, file.stream.num_replicas) === node;
    if (leads()) return;
    await preferLeader(context, node, file.stream.name, consumer).catch(() => undefined);
    await this.#run.until(() => ({ holds: leads(), evidence: '' }), MOVE_MS);
    await this.#awaitLeader();
  }

  #launch(): ClientsProcess {
    const { file, runId, schedule, context, entry, tracker } = this.#options;
    const run = this.#run;
    const resolveAim = (aim: NodeAim): NodeName | null =>
      nodeOf(aim, run.watch.replicaReports, file.stream.num_replicas);
    return new ClientsProcess({
      entry,
      start: {
        t: 'start',
        runId,
        startedAt: run.startedAt,
        stream: file.stream.name,
        servers: [...context.servers],
        login: context.login,
        ...jobsOf(file, schedule, resolveAim, (user) =>
          user === undefined ? context.login : context.guests.loginOf(user),
        ),
      },
      onStatus: (status) => run.takeStatus(status),
      onNode: (client, node, at) => tracker.client(client, node, at),
      onProof: (id, evidence) => {
        run.faults.proved(id, evidence);
        run.reportFaults();
      },
      onStall: (at, lengthMs) => run.stalls.push({ at, lengthMs }),
    });
  }
}
