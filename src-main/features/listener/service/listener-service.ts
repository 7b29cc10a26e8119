import { randomBytes } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { natsError } from '#basics/errors/nats-errors.ts';
import { OPEN_ACCESS, type LabAccess } from '#broker/cluster/access/model/lab-access.ts';
import { findOwnListener } from '#broker/cluster/config/index.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { SerialQueue } from '#broker/cluster/lab/serial-queue.ts';
import { describeLimit, describeLimitChange } from '#broker/cluster/limits/model/limit-text.ts';
import {
  listenerPorts,
  NO_LISTENERS,
  PROTOCOL_NAMES,
  protocolsOf,
  type LabListeners,
  type Listeners,
  type Refusal,
} from '#broker/cluster/link/model/listeners.ts';
import { describeHolder, hasAddress, isPortFree } from '#broker/cluster/ports/index.ts';
import type { LabListener } from '#features/cluster/service/lab-listener.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { reloadConfig } from '#features/cluster/service/reload-config.ts';
import { restartInTurn } from '#features/cluster/service/restart-in-turn.ts';
import type { LoginHelp } from '#features/codegen/model/login/login-help.ts';
import type { InputOf, OutputOf } from '#features/contracts.ts';
import { withTimeline } from '#features/event/service/with-timeline.ts';
import { mqttProblems } from '#features/limits/service/mqtt-problems.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import type { LabSetupStore } from '#platform/workspace/lab-setup.ts';
import { listener as contract } from '../contract.ts';
import { listenerError } from '../model/errors.ts';
import {
  addressesOf,
  describeExposure,
  describeListener,
  LISTENER_TITLES,
  ListenerName,
  needsRestart,
  type ListenerState,
} from '../model/state.ts';
import { loginFor } from './login.ts';
import { nodePorts, readState } from './read-state.ts';

const MAX_REFUSALS = 10;

interface ListenerServiceOptions {
  lab: LabService;
  setup: LabSetupStore;
  timeline: LabListener;
  /** How a NATS client on loopback logs in as this user. @throws JetlabError `login-unknown` */
  loginHelp(user: string | null): LoginHelp;
  /** @throws JetlabError `lab-busy` if the lab must not restart now */
  requireIdle(action: string, by: Actor): void;
}

/** Opens and closes the lab's listeners for WebSocket, MQTT and the network. */
export class ListenerService {
  readonly served: Served<typeof contract>;
  readonly #options: ListenerServiceOptions;
  readonly #state: Cell<ListenerState>;
  readonly #queue = new SerialQueue();
  #refusals: ListenerState['refusals'] = [];
  #notice = '';

  constructor(options: ListenerServiceOptions) {
    const { lab } = (this.#options = options);
    this.#state = new Cell(this.#read(), { onWatched: (isWatched) => isWatched && this.#changed() });
    lab.onRun(() => {
      this.#refusals = [];
      lab.run.host.onRefusal((refusal) => this.#refused(refusal));
      lab.run.over.signal.addEventListener('abort', () => this.#changed());
      this.#changed();
    });
    this.served = serve(contract, {
      'listener.state': () => this.#state,
      'listener.addresses': () => addressesOf(this.#read()),
      'listener.write': (change, { actor }) => this.#queue.run(() => this.#write(change, actor)),
      'listener.problems': async () => ({
        websocket: [],
        mqtt: this.#stored.mqtt ? await mqttProblems(lab, this.#access.limits?.values ?? {}) : [],
        network: this.#read().problems,
      }),
      'listener.login': ({ name, user }) =>
        loginFor(name, user, {
          access: this.#access,
          plain: options.loginHelp(user),
          networkPassword: this.#stored.password,
        }),
    });
  }

  async #write({ acceptsLoss, ...change }: InputOf<'listener.write'>, by: Actor): Promise<OutputOf<'listener.write'>> {
    const { lab, setup, timeline } = this.#options;
    const before = this.#stored;
    const { websocket = before.websocket, mqtt = before.mqtt, network = before.network } = change;
    const password = before.password || (network === null ? '' : randomBytes(18).toString('base64url'));
    const next = { websocket, mqtt, network, password };
    const run = lab.runOrNull;
    // Apply even unchanged settings if the running lab differs from them. That happens if this computer lacked the
    // configured address, so that the lab started without its network listener.
    const isCurrent = run === null || change.network === undefined || isDeepStrictEqual(run.cluster.listeners, next);
    if (isDeepStrictEqual(before, next) && isCurrent) return { how: 'unchanged', state: this.#read() };
    this.#requirePossible(next, change.network);
    const restarts = run !== null && needsRestart(before, next);
    if (restarts) await this.#requireRestartable(before, next, by);

    const changes = ListenerName.options
      .filter((name) => name in change)
      .map((name) => `${LISTENER_TITLES[name]}: ${describeListener(next, name)}`);
    await withTimeline(timeline, { kind: 'listener.write', by, changes }, async () => {
      const keep = (): void => {
        setup.write('listeners', next);
        this.#changed();
      };
      if (run === null) return keep();
      const { listeners: running } = run.cluster;
      const listeners = { ...next, network: change.network === undefined ? running.network : network };
      if (restarts)
        return restartInTurn(lab, { change: { listeners }, before: { listeners: running }, by, acceptsLoss }, keep);
      await reloadConfig(lab, { listeners });
      keep();
    });
    return { how: run === null ? 'kept' : restarts ? 'restarted' : 'reloaded', state: this.#state.value };
  }

  #requirePossible(next: Listeners, network: Listeners['network'] | undefined): void {
    const own = findOwnListener(this.#options.setup.read('own-config') ?? '', next);
    if (own !== null) throw listenerError('listener-in-own-lines', own);
    const { limits } = this.#access;
    if (next.mqtt && !this.#stored.mqtt && limits?.values.max_bytes_required) {
      throw natsError('invalid-config', {
        field: 'mqtt',
        reason: 'the servers create the streams for MQTT without max_bytes',
        advice: `${describeLimit(limits, 'max_bytes_required')} ${describeLimitChange(limits, 'max_bytes_required')}`,
      });
    }
    if (!network) return;
    if (this.#access.encryption !== 'none') throw listenerError('network-with-tls', {});
    if (!hasAddress(network.address)) throw labError('address-not-local', network);
  }

  async #requireRestartable(before: Listeners, next: Listeners, by: Actor): Promise<void> {
    const { lab, requireIdle } = this.#options;
    requireIdle('Another listener', by);
    for (const node of lab.status.allNodes) {
      const { at } = lab.status.state(node);
      if (!['ready', 'stopped', 'crashed'].includes(at)) throw listenerError('listener-node-busy', { node, state: at });
    }
    for (const protocol of protocolsOf(next).filter((protocol) => !protocolsOf(before).includes(protocol))) {
      for (const port of nodePorts(lab).flatMap((ports) => Object.values(listenerPorts(ports, protocol)))) {
        if (await isPortFree(port)) continue;
        const holder = await describeHolder(port);
        throw listenerError('listener-port-in-use', { port, holder, protocol: PROTOCOL_NAMES[protocol] });
      }
    }
  }

  #refused(refusal: Refusal): void {
    const isSame = ({ protocol, from, reason }: Refusal) => isDeepStrictEqual({ protocol, from, reason }, refusal);
    const count = (this.#refusals.find(isSame)?.count ?? 0) + 1;
    const others = this.#refusals.filter((other) => !isSame(other));
    this.#refusals = [{ ...refusal, at: Date.now(), count }, ...others].slice(0, MAX_REFUSALS);
    this.#state.set({ ...this.#state.value, refusals: this.#refusals }, 'measure');
  }

  /**
   * Publishes the listeners' state, and updates the notice that warns that the network listener is open or has a
   * problem.
   */
  #changed(): void {
    const state = this.#read();
    this.#state.set(state);
    const { status } = this.#options.lab;
    const text = [...(state.openOn === null ? [] : [describeExposure(state.openOn)]), ...state.problems].join(' ');
    if (text === this.#notice) return;
    this.#notice = text;
    status.notices.dismiss('network');
    if (text !== '') status.notices.post('network', text);
    status.publish();
  }

  #read(): ListenerState {
    return { ...readState(this.#options.lab, this.#options.setup), refusals: this.#refusals };
  }

  get #stored(): LabListeners {
    return this.#options.setup.read('listeners') ?? NO_LISTENERS;
  }

  get #access(): LabAccess {
    return this.#options.setup.read('access') ?? OPEN_ACCESS;
  }
}
