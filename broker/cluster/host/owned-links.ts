import type { ConnectInfo } from '../link/connect-info.ts';
import type { Connection } from '../link/connection.ts';
import {
  Buckets,
  Link,
  LoginPorts,
  type ClientListeners,
  type LinkMode,
  type LinkSpec,
  type LinkStats,
} from '../link/index.ts';
import type { Refusal } from '../link/model/listeners.ts';
import { SiteTimeouts } from './site-timeouts.ts';

/** Gets each client's connection to a node, as `LinkOptions` describes. */
export interface ClientEvents {
  onAccept(connection: Connection): Promise<void> | null;
  onClient(node: string, connection: Connection, connectInfo: ConnectInfo): void;
}

/**
 * Opens the lab's links and keeps them by id. Links are the TCP proxies between servers, and between clients and a
 * server.
 */
export class OwnedLinks {
  readonly siteTimeouts = new SiteTimeouts();
  readonly loginPorts = new LoginPorts();
  readonly #links = new Map<string, Link>();
  readonly #lines = new Buckets();
  readonly #onRefusal: (refusal: Refusal) => void;
  readonly #clients: ClientEvents;
  #areClientsBlocked = false;

  constructor(onRefusal: (refusal: Refusal) => void, clients: ClientEvents) {
    this.#onRefusal = onRefusal;
    this.#clients = clients;
  }

  /**
   * Opens all of these links or none.
   * @throws JetlabError `port-in-use` for the first port that is in use.
   */
  async open(specs: readonly LinkSpec[]): Promise<void> {
    const results = await Promise.allSettled(specs.map((spec) => this.#openOne(spec)));
    const failed = results.find((result) => result.status === 'rejected');
    if (!failed) return;
    await this.close(specs.map(({ id }) => id));
    throw failed.reason;
  }

  setMode(id: string, mode: LinkMode): void {
    this.#link(id).setMode(mode);
    this.siteTimeouts.update(id);
  }

  setListeners(id: string, listeners: ClientListeners): Promise<void> {
    return this.#link(id).setListeners(listeners);
  }

  /** Blocks or unblocks all client links, including those that are opened later. */
  setClientsBlocked(isBlocked: boolean): void {
    this.#areClientsBlocked = isBlocked;
    for (const link of this.#clientLinks) link.setBlocked(isBlocked);
  }

  stats(): LinkStats[] {
    return [...this.#links.values()].map((link) => link.stats());
  }

  async close(ids: readonly string[] = [...this.#links.keys()]): Promise<void> {
    const links = ids.flatMap((id) => this.#links.get(id) ?? []);
    for (const id of ids) {
      this.#links.delete(id);
      this.siteTimeouts.remove(id);
    }
    if (this.#links.size === 0) await this.loginPorts.close();
    await Promise.all(links.map((link) => link.close()));
  }

  get #clientLinks(): Link[] {
    return [...this.#links].flatMap(([id, link]) => (id.startsWith('client-') ? [link] : []));
  }

  #link(id: string): Link {
    const link = this.#links.get(id);
    if (!link) throw new Error(`there is no link ${id}`);
    return link;
  }

  async #openOne(spec: LinkSpec): Promise<void> {
    if (this.#links.has(spec.id)) throw new Error(`link ${spec.id} is open already`);
    const node = spec.id.replace('client-', '');
    const link = await Link.open(spec, {
      lines: this.#lines,
      onAccept: (connection) => {
        connection.relayed = this.loginPorts.behind(connection.dialed);
        return this.#clients.onAccept(connection);
      },
      onClient: (connection, connectInfo) => this.#clients.onClient(node, connection, connectInfo),
      onRefusal: this.#onRefusal,
    });
    if (spec.kind === 'client') link.setBlocked(this.#areClientsBlocked);
    if (spec.kind === 'gateway' || spec.kind === 'leaf') this.siteTimeouts.add(spec.id, link);
    this.#links.set(spec.id, link);
  }
}
