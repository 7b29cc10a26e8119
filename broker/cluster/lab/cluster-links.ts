import type { ClusterHost } from '../host/client.ts';
import type { LinkSpec } from '../link/index.ts';
import { routeLinksOf, siteLinksOf } from '../ports/model/port-block.ts';
import { clientListeners } from './client-listeners.ts';
import type { ClusterConfig } from './cluster-config.ts';
import { portsIn, type ClusterLayout } from './cluster-layout.ts';
import { SerialQueue } from './serial-queue.ts';

/** Opens and closes the links of a cluster in the broker host. */
export class ClusterLinks {
  readonly #host: ClusterHost;
  readonly #config: ClusterConfig;
  readonly #layout: () => ClusterLayout;
  /** Keeps a stop from closing the links while a start is still opening them. */
  readonly #changes = new SerialQueue();
  #isOpen = false;

  constructor(host: ClusterHost, config: ClusterConfig, layout: () => ClusterLayout) {
    this.#host = host;
    this.#config = config;
    this.#layout = layout;
  }

  /** Opens all links, unless they are open. @throws JetlabError `port-in-use` */
  async open(): Promise<void> {
    if (this.#isOpen) return;
    this.#isOpen = true;
    try {
      await this.#changes.run(async () => {
        await this.#host.openLinks(specsOf(this.#layout()));
        await this.#listen(this.#layout());
      });
    } catch (error) {
      await this.close().catch(() => undefined);
      throw error;
    }
  }

  /** Updates the ports of the client links to match the lab's current listeners. */
  async updateListeners(): Promise<void> {
    if (this.#isOpen) await this.#changes.run(() => this.#listen(this.#layout()));
  }

  /**
   * Opens and closes links so that they fit another layout. The links that stay keep their connections and faults.
   *
   * @throws JetlabError `port-in-use`; then the links are as before
   */
  async change(next: ClusterLayout): Promise<void> {
    if (!this.#isOpen) return;
    const before = this.#layout();
    await this.#changes.run(async () => {
      try {
        await this.#switch(before, next);
      } catch (error) {
        await this.#switch(next, before).catch(() => undefined);
        throw error;
      }
    });
  }

  async close(): Promise<void> {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    await this.#changes.run(() => this.#host.closeLinks());
  }

  /** Marks the links as closed. Call this when the broker host has exited, because the links run in that process. */
  hostGone(): void {
    this.#isOpen = false;
  }

  /**
   * Changes the open links from one layout to another. Closes the old ports before it opens new ones, because a client
   * port can pass from one link to another.
   */
  async #switch(from: ClusterLayout, to: ClusterLayout): Promise<void> {
    const onlyIn = (a: ClusterLayout, b: ClusterLayout): LinkSpec[] => {
      const others = new Set(specsOf(b).map(({ id }) => id));
      return specsOf(a).filter(({ id }) => !others.has(id));
    };
    await this.#host.closeLinks(onlyIn(from, to).map(({ id }) => id));
    await this.#listen(to, from.nodes);
    await this.#host.openLinks(onlyIn(to, from));
    await this.#listen(to);
  }

  async #listen({ sites, block, nodes }: ClusterLayout, among = nodes): Promise<void> {
    for (const node of sites[0]?.nodes.filter((name) => among.includes(name)) ?? []) {
      const listeners = clientListeners(portsIn(block, node), this.#config.listeners, this.#config);
      await this.#host.setListeners(`client-${node}`, listeners);
    }
  }
}

function specsOf({ nodes, sites, block }: ClusterLayout): LinkSpec[] {
  const clients = nodes.map((node): LinkSpec => {
    const { client, directClient } = portsIn(block, node);
    return { id: `client-${node}`, kind: 'client', listenPort: client, targetPort: directClient };
  });
  const between = [
    ...routeLinksOf(sites).map((link) => ({ ...link, kind: 'route' as const })),
    ...siteLinksOf(sites),
  ].map(({ id, kind, to }): LinkSpec => {
    const listenPort = block.links[id];
    const targetPort = portsIn(block, to)[kind];
    if (listenPort === undefined || targetPort === undefined) throw new Error(`the block has no port for link ${id}`);
    return { id, kind, listenPort, targetPort };
  });
  return [...between, ...clients];
}
