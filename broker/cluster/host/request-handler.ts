import type { LogLine } from '../lab/model/node.ts';
import { LogFollower } from './log-follower.ts';
import type { OwnedLinks } from './owned-links.ts';
import type { OwnedServers } from './owned-servers.ts';
import type { Request } from './protocol.ts';

interface Owned {
  servers: OwnedServers;
  links: OwnedLinks;
  /** Sends log lines to the host. Resolves when they have been written to the IPC channel. */
  sendLines(follower: number, lines: LogLine[], dropped: number): Promise<void>;
  /** Stops the servers and closes the links. Then the process exits by itself. */
  close(): Promise<void>;
}

/** Answers the requests of the host. */
export class RequestHandler {
  readonly #owned: Owned;
  readonly #followers = new Map<number, LogFollower>();

  constructor(owned: Owned) {
    this.#owned = owned;
  }

  /** Carries out a request, and returns its result; `null` for a request that has none. */
  async handle(request: Request, cancelled: AbortSignal): Promise<unknown> {
    const { servers, links } = this.#owned;
    switch (request.do) {
      case 'open-links':
        await links.open(request.specs);
        if (cancelled.aborted) await links.close(request.specs.map(({ id }) => id));
        return null;
      case 'close-links':
        await links.close(request.links);
        return null;
      case 'set-link-mode':
        links.setMode(request.link, request.mode);
        return null;
      case 'set-listeners':
        await links.setListeners(request.link, request.listeners);
        return null;
      case 'set-login-ports':
        return links.loginPorts.set(request.logins);
      case 'set-clients-blocked':
        links.setClientsBlocked(request.isBlocked);
        return null;
      case 'link-stats':
        return links.stats();
      case 'spawn-server': {
        links.siteTimeouts.setPaused(request.spec.node, false);
        const spawned = await servers.spawn(request.spec);
        if (cancelled.aborted) servers.signal(request.spec.node, 'kill');
        return spawned;
      }
      case 'signal-server':
        servers.signal(request.node, request.how);
        links.siteTimeouts.setPaused(request.node, request.how === 'stop');
        return null;
      case 'note-server-id':
        servers.noteServerId(request.node, request.pid, request.serverId);
        return null;
      case 'follow-log':
        this.#follow(request.follower, request.nodes);
        return null;
      case 'unfollow-log':
        this.#followers.get(request.follower)?.close();
        this.#followers.delete(request.follower);
        return null;
      case 'close':
        await this.#owned.close();
        return null;
    }
  }

  lineWritten(line: LogLine): void {
    for (const follower of this.#followers.values()) {
      if (follower.nodes.has(line.node)) follower.add([line]);
    }
  }

  #follow(id: number, nodes: string[]): void {
    const follower = new LogFollower(nodes, (lines, dropped) => this.#owned.sendLines(id, lines, dropped));
    this.#followers.set(id, follower);
    follower.begin(this.#owned.servers.heldLines(follower.nodes));
  }
}
