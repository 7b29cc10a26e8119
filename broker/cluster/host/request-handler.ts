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
      case 'hear':
        return links.programs.hear(request.id);
      case 'end-hearing':
        return links.programs.endHearing(request.id);
      case 'configure-log':
        links.programs.configure(request.settings);
        return null;
      case 'note-streams':
        links.programs.calls.noteStreams(request.streams);
        return null;
      case 'note-ack-waits':
        links.programs.calls.noteAckWaits(request.stream, request.name, request.waitsMs);
        return null;
      case 'calls':
        return links.programs.calls.page(request.query);
      case 'call':
        return links.programs.calls.detail(request.id);
      case 'log-overview':
        return links.programs.calls.overview();
      case 'follow':
        links.programs.follow(request.followed);
        return null;
      case 'trace':
        return links.programs.calls.trace(request.question);
      case 'traces':
        return links.programs.calls.traces(request.question);
      case 'activity':
        return links.programs.calls.activity(request.query);
      case 'flows':
        return links.programs.calls.flows(request.query);
      case 'used-subjects':
        return links.programs.calls.usedSubjects(request.program);
      case 'rename-program':
        return links.programs.rename(request.program, request.name);
      case 'watch-programs':
        links.programs.watch(request.watch);
        return null;
      case 'set-groups':
        links.programs.setGroups(request.groups);
        return null;
      case 'set-debugged':
        links.programs.setDebugged(request.modes);
        return null;
      case 'debugged':
        return links.programs.debugged();
      case 'deliver-again':
        return links.programs.deliverAgain(request.call, request.stored, cancelled);
      case 'programs':
        return links.programs.programs();
      case 'program-names':
        return links.programs.names();
      case 'ledger':
        return links.programs.ledger(request.from);
      case 'set-trip':
        links.programs.setTrip(request.id, request.trip);
        return null;
      case 'trip-state':
        return links.programs.tripState(request.id);
      case 'end-trip':
        return links.programs.endTrip(request.id);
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
