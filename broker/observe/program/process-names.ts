import { FINDS_OWNERS_QUICKLY, ownerOfSocket, type Owner } from '#basics/node/process/index.ts';
import type { Connection } from '#broker/cluster/link/index.ts';
import type { Client } from '../call/record.ts';

/** A process group, with the name of its program. With `null`, each of its processes is a program. */
export type NamedGroup = [pid: number, name: string | null];

/** Names the connections that the processes of Jetlab's own start have opened, whatever they call themselves. */
export class ProcessNames {
  #groups = new Map<number, string | null>();
  /** In groups without a name: a named connection of each process. */
  readonly #first = new Map<number, Client>();
  /** The program of each connection name in those groups. It must stay when they reconnect in another order. */
  readonly #programs = new Map<string, string>();
  /** The owners that were found before their connections sent CONNECT, each among the groups of that time. */
  readonly #found = new WeakMap<Connection, { owner: Owner | null; groups: readonly number[] }>();

  /** Returns whether a group is new. */
  set(groups: readonly NamedGroup[]): boolean {
    const hasNew = groups.some(([pid]) => !this.#groups.has(pid));
    this.#groups = new Map(groups);
    if (groups.every(([, name]) => name !== null)) for (const known of [this.#first, this.#programs]) known.clear();
    return hasNew;
  }

  /**
   * Looks for the owner of a new connection, if that is quick. The connection waits for it, so that its program is
   * known from its first call, however short its life.
   */
  prepare(connection: Connection): Promise<void> | null {
    const groups = [...this.#groups.keys()];
    const finding = FINDS_OWNERS_QUICKLY ? this.#find(connection) : null;
    return finding?.then((owner) => void this.#found.set(connection, { owner, groups })) ?? null;
  }

  ownerOf(connection: Connection): Owner | null | Promise<Owner | null> {
    const found = this.#found.get(connection);
    const isCurrent = found && this.#groups.keys().every((group) => found.groups.includes(group));
    return found?.owner ?? (isCurrent ? null : this.#find(connection));
  }

  /** The program of a connection that has the name of its CONNECT so far; `null` if it keeps that. */
  programOf(client: Client, { pid, group }: Owner): string | null {
    const name = this.#groups.get(group);
    if (name !== null || client.isUnnamed) return name ?? null;
    const first = this.#first.get(pid);
    // A connection that has closed was only for the set-up, and does not name the program.
    if (first?.closedAt !== null) this.#first.set(pid, client);
    const program = this.#programs.get(client.program) ?? (first?.closedAt === null ? first : client).program;
    this.#programs.set(client.program, program);
    return program;
  }

  #find({ dialed }: Connection): Promise<Owner | null> | null {
    return this.#groups.size > 0 && dialed !== null ? ownerOfSocket(dialed, [...this.#groups.keys()]) : null;
  }
}
