import { Emitter } from '#basics/emitter.ts';
import { ClusterContext, FaultInjector } from '#broker/cluster/fault/index.ts';
import { faultError } from '#broker/cluster/fault/model/fault-errors.ts';
import type { FaultRecipe, Injection, NodeAim } from '#broker/cluster/fault/model/fault.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { Actor, NodeName } from '#broker/cluster/lab/model/node.ts';
import type { LabRun } from '#features/cluster/service/lab-run.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { stepDown } from '#features/cluster/service/step-down.ts';
import type { InputOf } from '#features/contracts.ts';
import { ALIVE_AT_KEY } from '#features/timeline/service/store-keys.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { requireConfirmed } from '#platform/rpc/require-confirmed.ts';
import { endWithCaller, serve, type Served } from '#platform/rpc/serve.ts';
import type { AppLog } from '#platform/workspace/app-log.ts';
import type { LabStore } from '#platform/workspace/lab-store.ts';
import { fault } from '../contract/fault.ts';
import { FaultRecords } from './fault-records.ts';
import { PoisonMessages } from './poison-messages.ts';

export interface FaultServiceOptions {
  lab: LabService;
  store: LabStore;
  log: AppLog;
  /** The entry file of the process that runs a faulty client. */
  clientEntry: string;
  /** The node that the load's client is connected to. */
  loadNode(): NodeName | null;
  /** Selects the nats-server version that these nodes run from their next start. */
  useServer(nodes: readonly NodeName[], version: string): Promise<string>;
  listener: FaultListener;
}

interface FaultListener {
  /**
   * Called before the fault begins. Returns a function that the caller invokes with the error if the fault is then
   * refused.
   */
  begun(injection: Injection): (error: unknown) => void;
  /**
   * Called at each stage of a fault: when it becomes active, when its proof is known, when it has ended, and when it is
   * known whether the cluster has recovered.
   */
  changed(injection: Injection): void;
}

/**
 * Injects and clears the faults of the lab. It creates a new injector at each start of the lab, and keeps a record of
 * the faults that survives a restart of the host.
 */
export class FaultService {
  readonly served: Served<typeof fault>;
  readonly #options: FaultServiceOptions;
  readonly #records: FaultRecords;
  readonly #poison: PoisonMessages;
  readonly #injections: Cell<Injection[]>;
  readonly #listeners = new Emitter<[injection: Injection]>();
  #injector: FaultInjector | null = null;

  constructor(options: FaultServiceOptions) {
    this.#options = options;
    this.#records = new FaultRecords(options.store);
    this.#poison = new PoisonMessages(options);
    this.#injections = new Cell(this.#records.all);
    this.#reportLeftovers();
    options.lab.onRun(() => this.#begin(options.lab.run));
    options.lab.beforeStop(() => this.end());
    this.served = serve(fault, {
      'fault.injections': () => this.#injections,
      'fault.inject': async (input, caller) => {
        const injection = await this.inject(input, caller.actor);
        endWithCaller(caller, () => this.clear(injection.id));
        return injection;
      },
      'fault.nodeOf': async ({ aim }) => ({ node: await this.nodeOf(aim) }),
      'fault.clear': ({ id }) => this.clear(id),
      'fault.clearAll': () => this.clearAll(),
    });
  }

  /** @throws JetlabError `lab-not-running`, `confirmation-mismatch`, or any error of `FaultInjector.inject` */
  async inject(input: InputOf<'fault.inject'> & { recipe: FaultRecipe }, by: Actor): Promise<Injection> {
    return this.#injectorNow().inject(input.recipe, {
      by,
      begun: (injection) => this.#options.listener.begun(injection),
      boundMs: input.boundMs,
      secondReplica: input.secondReplica,
      approve: ({ nodes }, losesData) => {
        if (losesData) requireConfirmed(input.confirm, nodes.join(' '));
      },
    });
  }

  /**
   * Injects a fault of an experiment. The user has confirmed the experiment as a whole, so the fault may delete stored
   * data, even on a second node, without further confirmation.
   *
   * @throws JetlabError `lab-not-running`, or any error of `FaultInjector.inject`
   */
  async injectConfirmed(recipe: FaultRecipe, boundMs: number | null, by: Actor): Promise<Injection> {
    return this.#injectorNow().inject(recipe, {
      by,
      begun: (injection) => this.#options.listener.begun(injection),
      secondReplica: 'touch',
      ...(boundMs === null ? {} : { boundMs }),
    });
  }

  /** Injects a fault that loses no data, and resolves when Jetlab knows whether it took effect. */
  async prove(recipe: FaultRecipe, by: Actor): Promise<Injection> {
    const { id } = await this.inject({ recipe }, by);
    return this.#injectorNow().proofOf(id);
  }

  /**
   * Resolves a role, such as the leader of a stream, to the node that has it now.
   *
   * @throws JetlabError `lab-not-running`, `node-unknown`, `aim-unresolved`
   */
  nodeOf(aim: NodeAim): Promise<NodeName> {
    return this.#injectorNow().nodeOf(aim);
  }

  /** The active faults. */
  get set(): readonly Injection[] {
    return this.#injections.value.filter(({ endedAt }) => endedAt === null);
  }

  /** @throws JetlabError `fault-unknown`, `fault-ended` */
  async clear(id: string): Promise<Injection> {
    const known = this.#records.get(id);
    if (known === null) throw faultError('fault-unknown', { id });
    if (known.endedAt !== null) throw faultError('fault-ended', { id, title: known.title });
    return this.#injectorNow().clear(id);
  }

  /** Clears all faults, and returns those that were active; none if the lab is not running. */
  async clearAll(): Promise<Injection[]> {
    return (await this.#injector?.clearAll()) ?? [];
  }

  /** Registers a listener that is called after each change of an injection. */
  onChange(listener: (injection: Injection) => void): () => void {
    return this.#listeners.on(listener);
  }

  /** Closes the injector without clearing its faults, because the lab is about to stop. */
  end(): void {
    this.#injector?.close();
    this.#injector = null;
  }

  #begin(run: LabRun): void {
    this.end();
    const { lab, loadNode, useServer, clientEntry } = this.#options;
    const context = new ClusterContext({
      cluster: run.cluster,
      host: run.host,
      login: run.logins.system,
      clientLogin: run.logins.account,
      loadNode,
      useServer,
      clientEntry,
      request: (subject, body, context) => run.account.request(subject, body, context),
      stepDown: async (group, preferred) => {
        const groupNow = (id: string) => lab.status.group(id);
        return stepDown({ system: run.system, account: run.account, groupNow }, group, preferred ?? undefined);
      },
    });
    const injector = new FaultInjector(
      context,
      (injection) => this.#changed(injection, injector),
      this.#records.touched,
    );
    this.#injector = injector;
    void this.#poison.removeLeft(run, context);
    run.cluster.onState(() => injector.nodeChanged());
    run.cluster.onLayout(() => injector.membersChanged());
    run.over.signal.addEventListener('abort', () => {
      injector.close();
      context.close();
      if (this.#injector === injector) this.#injector = null;
    });
  }

  #changed(injection: Injection, injector: FaultInjector): void {
    this.#records.put(injection, injector.touchedDisks);
    this.#poison.changed(injection);
    this.#injections.set(this.#records.all);
    this.#options.listener.changed(injection);
    this.#listeners.emit(injection);
  }

  /** Tells the user which faults were still active when the previous host exited. Faults end with their host. */
  #reportLeftovers(): void {
    const left = this.#records.endLeftovers(this.#options.store.read(ALIVE_AT_KEY) ?? Date.now());
    if (left.length === 0) return;
    const titles = left.map(({ title }) => title).join('; ');
    const were = left.length === 1 ? 'a fault was' : `${left.length} faults were`;
    const lab = this.#options.lab.status;
    lab.notices.post(
      'faults-left',
      `Jetlab stopped while ${were} active: ${titles}. The new start cleared ${left.length === 1 ? 'it' : 'them'}.`,
    );
    lab.publish();
    this.#injections.set(this.#records.all);
  }

  #injectorNow(): FaultInjector {
    // If the lab is not running, this throws the error that explains why.
    this.#options.lab.requireRunning();
    if (this.#injector === null) throw labError('broker-host-gone', { reason: 'the lab is stopping' });
    return this.#injector;
  }
}
