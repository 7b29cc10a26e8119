import { destinationOf } from './destination-of.ts';
import type { ContextFields } from './nats-contexts.ts';
import type { RegistryEntry } from './registry-file.ts';

/**
 * What a permission to make changes is given for: the addresses, the login without its secret, and the JetStream domain
 * or prefix. An edit of one of them ends the permission, also if the `nats` command line makes it.
 */
export function scopeOf(fields: ContextFields): string {
  try {
    return JSON.stringify(destinationOf(fields));
  } catch {
    // A connection with an invalid address reaches no server.
    return '';
  }
}

/** Whether the user's permission holds now, for a connection with these fields. */
export function isAllowed(entry: RegistryEntry | undefined, fields: ContextFields, now: number): boolean {
  if (!entry?.mayChange || entry.allowedFor !== scopeOf(fields)) return false;
  return entry.mayChangeUntil === undefined || now < entry.mayChangeUntil;
}
