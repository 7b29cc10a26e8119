import { mayPublish, maySubscribe } from '#basics/subject/permission.ts';
import { subjectIntersection } from '#basics/subject/subject-intersection.ts';
import { isSubset } from '#basics/subject/subject.ts';
import type { PlannedRole } from '#broker/cluster/access/model/roles.ts';
import { permissionsOf } from '../match/match-test.ts';

/** A subject that a role can use, and the entry of its permissions that allows it. */
export interface Path {
  /** The pattern that the role subscribes to or publishes on. */
  subject: string;
  queue: string | null;
  /** The entry of the allow list; `null` if the role has no allow list. */
  by: string | null;
}

/**
 * Returns a subscription with which a role can receive some messages that match the pattern; `null` if there is none.
 */
export function receives(role: PlannedRole, pattern: string): Path | null {
  const permissions = permissionsOf(role);
  const { allow = [], deny = [] } = role.subscribe ?? {};
  const paths =
    allow.length === 0
      ? [{ subject: pattern, queue: null, by: null }]
      : allow.flatMap((entry) => pathsOf(entry, pattern));
  return (
    paths.find(({ subject, queue }) => {
      const met = subjectIntersection(subject, pattern);
      if (met === null || !maySubscribe(permissions, subject, queue).allowed) return false;
      // The server does not deliver denied subjects even to a wildcard subscription, so check the deny list too.
      return !deny.some((entry) => !/\s/.test(entry) && isSubset(met, entry));
    }) ?? null
  );
}

/**
 * Returns the subscriptions that one entry of an allow list permits. The server checks the subject of a subscription as
 * if it were a literal, so the entry `orders.*` also permits subscribing to `orders.>`.
 */
function pathsOf(entry: string, pattern: string): Path[] {
  const [own = '', group] = entry.split(/\s+/);
  const queue = group === undefined ? null : group.replaceAll(/[*>]/g, 'any');
  const met = subjectIntersection(own, pattern);
  const wide = /(?:^|\.)\*$/.test(own) ? `${own.slice(0, -1)}>` : null;
  return [
    ...(met === null ? [] : [{ subject: met, queue, by: entry }]),
    ...(wide === null ? [] : [{ subject: wide, queue, by: entry }]),
  ];
}

/** How a role can send messages that match the pattern. `null` if it cannot. */
export function sends(role: PlannedRole, pattern: string): Path | null {
  const permissions = permissionsOf(role);
  const { allow = [] } = role.publish ?? {};
  const paths: Path[] =
    allow.length === 0
      ? [{ subject: pattern, queue: null, by: null }]
      : allow.flatMap((entry) => {
          const met = subjectIntersection(entry, pattern);
          return met === null ? [] : [{ subject: met, queue: null, by: entry }];
        });
  return paths.find(({ subject }) => mayPublish(permissions, subject).allowed) ?? null;
}
