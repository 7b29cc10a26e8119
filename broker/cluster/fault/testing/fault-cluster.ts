import type { NatsConnection } from '@nats-io/nats-core';
import { isServerError } from '#basics/errors/client-errors.ts';
import { translateServerError, type RequestContext } from '#basics/errors/server-errors.ts';
import { builtEntry, startTestCluster, until, type TestCluster } from '#broker/testing/index.ts';
import { SYSTEM_USER } from '../../config/index.ts';
import type { LabShape } from '../../lab/model/lab-shape.ts';
import type { NodeName } from '../../lab/model/node.ts';
import { NO_LOGIN } from '../../login/index.ts';
import { ClusterContext, FaultInjector } from '../index.ts';
import type { FaultRecipe, Injection, NodeAim } from '../model/fault.ts';

/** A cluster of nats-server processes with a `FaultInjector`, shared by all tests of a file. */
export class FaultCluster implements AsyncDisposable {
  readonly lab: TestCluster;
  readonly context: ClusterContext;
  readonly injector: FaultInjector;
  /** Every update of an injection that the injector has reported, oldest first. */
  readonly reported: Injection[] = [];
  loadNode: NodeName | null = null;
  #account: Promise<NatsConnection> | null = null;

  private constructor(lab: TestCluster) {
    this.lab = lab;
    this.context = new ClusterContext({
      cluster: lab.cluster,
      host: lab.host,
      login: { user: SYSTEM_USER, password: lab.secrets.systemPassword },
      clientLogin: NO_LOGIN,
      loadNode: () => this.loadNode,
      clientEntry: builtEntry('fault-client'),
      request: (subject, body, context) => this.request(subject, body, context),
      stepDown: (group, preferred) => this.#stepDown(group.id, group.leader, preferred),
    });
    this.injector = new FaultInjector(this.context, (injection) => this.reported.push(injection));
    lab.cluster.onState(() => this.injector.nodeChanged());
  }

  static async open(servers?: LabShape): Promise<FaultCluster> {
    return new FaultCluster(await startTestCluster(servers === undefined ? {} : { servers }));
  }

  async request(subject: string, body: object, context: RequestContext): Promise<Record<string, unknown>> {
    this.#account ??= this.lab.connect();
    const answer = await (await this.#account).request(subject, JSON.stringify(body), { timeout: 5_000 });
    const fields = answer.json<Record<string, unknown>>();
    if (isServerError(fields['error'])) throw translateServerError(fields['error'], context);
    return fields;
  }

  inject(
    recipe: FaultRecipe,
    options: { boundMs?: number; secondReplica?: 'refuse' | 'touch' } = {},
  ): Promise<Injection> {
    return this.injector.inject(recipe, { by: 'app', ...options });
  }

  /** Injects and waits for the proof. */
  async prove(recipe: FaultRecipe): Promise<Injection> {
    const { id } = await this.inject(recipe);
    return this.injector.proofOf(id);
  }

  latest(id: string): Injection {
    const injection = this.reported.findLast((item) => item.id === id);
    if (injection === undefined) throw new Error(`nothing was told of ${id}`);
    return injection;
  }

  /**
   * One text per injection with the state of its recovery check, such as "n1 paused: proved". Leaves out injections
   * without such a check.
   */
  get healed(): string[] {
    const latest = new Map(this.reported.map((item) => [item.id, item]));
    return [...latest.values()].flatMap(({ title, healed }) => (healed === null ? [] : [`${title}: ${healed.state}`]));
  }

  /**
   * Waits until every node is ready, every pair of nodes has a route, no fault is active, every link passes data, and
   * no recovery check is pending.
   */
  async whole(): Promise<void> {
    await until(
      'the cluster is whole',
      async () => {
        const words = await Promise.all(this.lab.nodes.map((node) => this.context.ask(node).routez()));
        const modes = (await this.context.linkStats()).map((link) => link.mode.at);
        return (
          this.lab.nodes.every((node) => this.context.node(node).state.at === 'ready') &&
          words.every(({ routes }) => new Set(routes.map((route) => route.remote_name)).size === 2) &&
          modes.every((mode) => mode === 'pass') &&
          this.injector.set.length === 0 &&
          this.healed.every((word) => !word.endsWith('pending'))
        );
      },
      { lastSeen: () => JSON.stringify([this.lab.cluster.states(), this.injector.set, this.healed]) },
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.injector.close();
    this.context.close();
    await this.lab[Symbol.asyncDispose]();
  }

  async #stepDown(
    id: string,
    leader: NodeName | null,
    preferred: NodeName | null,
  ): Promise<{ from: NodeName; to: NodeName | null }> {
    const subject =
      id === 'meta' ? '$JS.API.META.LEADER.STEPDOWN' : `$JS.API.STREAM.LEADER.STEPDOWN.${id.split('/')[1]}`;
    const from = leader ?? 'n1';
    const connection = id === 'meta' ? await this.lab.connectSystem(from) : await this.lab.connect();
    await connection.request(subject, preferred === null ? '' : JSON.stringify({ placement: { preferred } }));
    const to = await until('another leader', async () => {
      const group = (await this.context.groups()).find((item) => item.id === id);
      return group?.leader !== from && group?.leader;
    });
    return { from, to };
  }
}

export function node(name: NodeName): NodeAim {
  return { by: 'node', node: name };
}

export function between(from: NodeName, to: NodeName): { from: NodeAim; to: NodeAim } {
  return { from: node(from), to: node(to) };
}
