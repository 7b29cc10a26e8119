import type { ConnectionId } from './connection.ts';

/** The id of the connection with this name. An id has no white space, so that is percent-encoded. */
export function connectionId(kind: string, name: string): ConnectionId {
  return `${kind}/${encoded(name)}`;
}

/** The name of a connection as its user wrote it: `staging EU` for `own/staging%20EU`. */
export function connectionName(id: ConnectionId): string {
  return decodeURIComponent(id.slice(id.indexOf('/') + 1));
}

/** Whether two texts can mean one connection. Each is an id, or a name with or without its kind: `own/staging EU`. */
export function isSameConnection(one: string, other: string): boolean {
  const [a, b] = [partsOf(one), partsOf(other)];
  if (a.kind !== undefined && b.kind !== undefined && a.kind !== b.kind) return false;
  return a.name === b.name || encoded(a.name) === b.name || a.name === encoded(b.name);
}

function partsOf(text: string): { kind: string | undefined; name: string } {
  const [prefix = '', kind] = /^(context|own|edge)\//.exec(text) ?? [];
  return { kind, name: text.slice(prefix.length) };
}

function encoded(name: string): string {
  return name.replaceAll(/[\s%]/g, encodeURIComponent);
}
