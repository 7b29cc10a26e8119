import { mkdirSync, readFileSync, renameSync } from 'node:fs';
import { dirname } from 'node:path';
import { z } from 'zod';
import { ConnectionId } from '#basics/nats/connection.ts';
import { replaceFile } from '#basics/node/files/index.ts';
import { OwnConnection } from '../model/own-connection.ts';

const Entry = z.object({
  /** The user's choice to allow or forbid changes. Without one, only a connection to the lab may make them. */
  mayChange: z.boolean().optional(),
  /** What changes were allowed for; see `scopeOf`. */
  allowedFor: z.string().optional(),
  /** When the permission to make changes expires, in milliseconds since the epoch. */
  mayChangeUntil: z.number().optional(),
  /** Jetlab records the history of these servers even while no window is open on them. */
  isWatched: z.boolean().optional(),
  /** The connection with the login for the system account of the same servers. */
  system: ConnectionId.optional(),
  /** The connection's settings if it was made in Jetlab; missing for a context of the `nats` CLI. */
  own: OwnConnection.optional(),
});
export type RegistryEntry = z.infer<typeof Entry>;

/**
 * Reads and writes the workspace's `connections.json`, which holds Jetlab's settings for each connection by its id. The
 * file contains no secrets.
 */
export class RegistryFile {
  readonly #path: string;

  constructor(path: string) {
    this.#path = path;
  }

  /** Reads the entries, and skips those that this version of Jetlab does not understand. */
  read(): Map<ConnectionId, RegistryEntry> {
    const known = Object.entries(this.#raw() ?? {}).flatMap(([key, value]) => {
      const id = ConnectionId.safeParse(key);
      const entry = Entry.safeParse(value);
      return id.success && entry.success ? [[id.data, entry.data] as const] : [];
    });
    return new Map(known);
  }

  /**
   * Writes the given entries to the file, and leaves all other entries unchanged.
   *
   * @param changes pairs of id and entry; `null` removes the entry
   */
  change(changes: [ConnectionId, RegistryEntry | null][]): void {
    const before = this.#raw();
    mkdirSync(dirname(this.#path), { recursive: true });
    // If the file is broken, rename it instead of overwriting it, so that the user can repair it.
    if (before === null) renameSync(this.#path, `${this.#path}.broken`);
    const after = new Map(Object.entries(before ?? {}));
    for (const [id, entry] of changes) {
      if (entry === null) after.delete(id);
      else after.set(id, entry);
    }
    replaceFile(this.#path, `${JSON.stringify(Object.fromEntries(after), null, 2)}\n`);
  }

  /** Reads the file as JSON; `null` if the file is broken. */
  #raw(): Record<string, unknown> | null {
    try {
      return z.record(z.string(), z.unknown()).parse(JSON.parse(readFileSync(this.#path, 'utf8')));
    } catch (error) {
      return (error as NodeJS.ErrnoException).code === 'ENOENT' ? {} : null;
    }
  }
}
