import { isSameConnection } from '#basics/nats/connection-name.ts';
import type { Connection } from '#basics/nats/connection.ts';

/**
 * Returns the connections that match a name, with or without the prefix `context/` or `own/`. If a `nats` CLI context
 * and a connection made in Jetlab share the name, the context is listed first, because scripts refer to contexts.
 */
export function connectionsNamed(all: readonly Connection[], name: string): Connection[] {
  return all.filter(({ id }) => isSameConnection(id, name)).toSorted((a, b) => a.id.localeCompare(b.id, 'en'));
}
