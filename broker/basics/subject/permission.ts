import { hasWildcard, isSubset, subjectMatches, subjectsCollide } from './subject.ts';

/** Permissions of a user, as in the server's configuration. Without any list, everything is allowed. */
export interface Permissions {
  publish?: PermissionLists | undefined;
  /**
   * The subscribe permissions. An entry can name a queue group after the subject: "orders.> workers". The queue name
   * can have wildcards too.
   */
  subscribe?: PermissionLists | undefined;
  /**
   * The server's `allow_responses`: the user may publish to the reply subject of a request that it received. If there
   * is no publish allow list, such replies are all that the user may publish.
   */
  allowResponses?: boolean;
}

export interface PermissionLists {
  allow?: readonly string[] | undefined;
  deny?: readonly string[] | undefined;
}

export interface Decision {
  allowed: boolean;
  /** The entry that decides; `null` if none matches the subject. */
  by: string | null;
  because: 'no-permissions' | 'allow' | 'not-in-allow' | 'deny' | 'response';
  /**
   * For an allowed wildcard subscription: the deny entries that overlap it. The subscriber does not get messages on
   * those subjects.
   */
  except: string[];
}

/**
 * Decides whether the user may publish on the subject (server/client.go, pubAllowedFullCheck). `isReply` is true if the
 * message answers a request that the user received.
 */
export function mayPublish(permissions: Permissions, subject: string, isReply = false): Decision {
  const lists = given(permissions.publish);
  const { deny } = lists;
  // As in server/opts.go, allowing responses without an allow list denies every other publish.
  const allow = lists.allow ?? (permissions.allowResponses === true ? [] : null);
  if (allow === null && deny === null) return decide(true, null, 'no-permissions');
  const byAllow = allow === null ? null : (allow.find((entry) => isSubset(subject, entry)) ?? null);
  const byDeny = deny?.find((entry) => isSubset(subject, entry)) ?? null;
  if (byDeny === null && (allow === null || byAllow !== null)) return decide(true, byAllow, 'allow');
  if (isReply && permissions.allowResponses === true) return decide(true, null, 'response');
  return byDeny !== null && (allow === null || byAllow !== null)
    ? decide(false, byDeny, 'deny')
    : decide(false, null, 'not-in-allow');
}

/**
 * Whether the user may subscribe (the server's canSubscribe). If allow entries name queues for the subject, only those
 * queues are allowed. The server treats the subject of a subscription like a literal, so the allow entry `orders.*`
 * also permits a subscription to `orders.>`.
 */
export function maySubscribe(permissions: Permissions, subject: string, queue: string | null = null): Decision {
  const { allow, deny } = given(permissions.subscribe);
  if (allow === null && deny === null) return decide(true, null, 'no-permissions');
  let by: string | null = null;
  if (allow !== null) {
    const match = matching(allow, subject);
    by = match.plain[0] ?? null;
    if (queue !== null && match.queued.length > 0) by = match.queued.find((item) => queueMatches(queue, item)) ?? null;
    if (by === null) return decide(false, null, 'not-in-allow');
  }
  if (deny === null) return decide(true, by, 'allow');
  const match = matching(deny, subject);
  const denied =
    match.plain[0] ?? (queue === null ? null : (match.queued.find((item) => queueMatches(queue, item)) ?? null));
  if (denied !== null) return decide(false, denied, 'deny');
  const inside = hasWildcard(subject)
    ? deny.filter((entry) => !entry.includes(' ') && subjectsCollide(entry, subject))
    : [];
  return decide(true, by, 'allow', inside);
}

function decide(
  allowed: boolean,
  by: string | null,
  because: Decision['because'],
  except: readonly string[] = [],
): Decision {
  return { allowed, by, because, except: [...except] };
}

/** Returns the allow and deny lists, with `null` for a list that is missing or empty. */
function given(lists: PermissionLists | undefined): {
  allow: readonly string[] | null;
  deny: readonly string[] | null;
} {
  const some = (list: readonly string[] | undefined) => (list === undefined || list.length === 0 ? null : list);
  return { allow: some(lists?.allow), deny: some(lists?.deny) };
}

function matching(entries: readonly string[], subject: string): { plain: string[]; queued: string[] } {
  const plain: string[] = [];
  const queued: string[] = [];
  for (const entry of entries) {
    const [pattern = '', queue] = entry.split(/\s+/);
    if (subjectMatches(subject, pattern)) (queue === undefined ? plain : queued).push(entry);
  }
  return { plain, queued };
}

/** Whether a queue name matches the queue of a permission entry. Wildcards work as in a subject. */
function queueMatches(queue: string, entry: string): boolean {
  const name = entry.split(/\s+/)[1] ?? '';
  return queue === name || (hasWildcard(name) && isSubset(queue, name));
}
