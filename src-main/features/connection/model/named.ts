import type { Connection } from '#basics/nats/connection.ts';

/**
 * Returns the connections that match a name, with or without the prefix `context/` or `own/`. If a `nats` CLI context
 * and a connection made in Jetlab share the name, the context is listed first, because scripts refer to contexts.
 */
export function connectionsNamed(all: readonly Connection[], name: string): Connection[] {
  const isMeant = ({ id, label }: Connection) => [id, label, `${id.split('/')[0]}/${label}`].includes(name);
  return all.filter(isMeant).toSorted((a, b) => a.id.localeCompare(b.id, 'en'));
}
