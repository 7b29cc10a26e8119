import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { labError } from '../lab/model/errors.ts';
import { describeHolder } from '../ports/index.ts';
import type { ClientProtocol } from './model/listeners.ts';

const BACKLOG = 1024;

/** A port on which a link listens. */
export interface LinkPort {
  protocol: ClientProtocol;
  host: string;
  /** The port to listen on; 0 lets the operating system choose. */
  port: number;
  /** The port on 127.0.0.1 of the server behind the link. */
  targetPort: number;
}

interface PortEvents {
  connection(dialer: Socket, port: LinkPort): void;
  /** Called when a new connection could not be accepted because no file descriptors are left. The port stays open. */
  lost(): void;
}

/** The listening sockets of one link. */
export class LinkPorts {
  readonly #servers = new Map<string, Server>();
  readonly #events: PortEvents;

  constructor(events: PortEvents) {
    this.#events = events;
  }

  /** The numbers of the open ports, in the order in which they were opened. */
  get numbers(): number[] {
    return [...this.#servers.values()].map((server) => (server.address() as AddressInfo).port);
  }

  /**
   * Listens on these ports, and stops listening on all others. Closing a port leaves its existing connections open.
   *
   * @throws JetlabError `port-in-use`, `address-not-local`; some of the ports may be open after such an error
   */
  async set(ports: readonly LinkPort[]): Promise<void> {
    const wanted = new Map(ports.map((port) => [`${port.host}:${port.port}`, port]));
    // Close first, because a port cannot be open on 127.0.0.1 and on all addresses at once.
    for (const [key, server] of this.#servers) {
      if (wanted.has(key)) continue;
      server.close();
      this.#servers.delete(key);
    }
    for (const [key, port] of wanted) {
      if (!this.#servers.has(key)) this.#servers.set(key, await this.#listen(port));
    }
  }

  /** Frees all ports. Resolves when their connections have closed too. */
  async close(): Promise<void> {
    const servers = [...this.#servers.values()];
    this.#servers.clear();
    await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  }

  async #listen(port: LinkPort): Promise<Server> {
    const server = createServer({ allowHalfOpen: true, noDelay: true });
    try {
      await new Promise<void>((resolve, reject) => {
        server.once('error', reject);
        server.listen({ host: port.host, port: port.port, exclusive: true, backlog: BACKLOG }, () => {
          server.off('error', reject);
          resolve();
        });
      });
    } catch (cause) {
      if ((cause as NodeJS.ErrnoException).code === 'EADDRNOTAVAIL')
        throw labError('address-not-local', { address: port.host }, { cause });
      throw labError('port-in-use', { port: port.port, holder: await describeHolder(port.port) }, { cause });
    }
    server.on('connection', (dialer) => this.#events.connection(dialer, port));
    server.on('error', () => this.#events.lost());
    return server;
  }
}
