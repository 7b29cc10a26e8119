import { mayPublish, maySubscribe } from '#basics/subject/permission.ts';
import type { AccountExtras } from '#broker/cluster/access/model/lab-access.ts';
import type { LogLine } from '#broker/cluster/lab/model/node.ts';
import type { ItemSource } from '#platform/rpc/serve.ts';
import type { Denial } from '../model/clients.ts';

/** How long to wait for the host to deliver the server log lines that it has buffered. */
const LINES_MS = 400;
const VIOLATION =
  /(?:"[^"]*\/user:(?<user>[^"]+)".*)?(?<what>Publish|Subscription) Violation.*? Subject "(?<subject>[^"]+)"/;

/**
 * Returns the permission violations in the lab's logs, oldest first, without those that the current permissions would
 * no longer cause. Returns `null` if the logs were not read in time.
 */
export async function refusals(
  log: ItemSource<LogLine>,
  { roles }: Pick<AccountExtras, 'roles'>,
): Promise<Denial[] | null> {
  const lines = await keptLines(log);
  return lines && lines.flatMap((line) => denialOf(line) ?? []).filter((denial) => isStillTrue(denial, roles));
}

/** The log lines that the host has buffered; `null` if it does not send them in time. */
export function keptLines(log: ItemSource<LogLine>): Promise<readonly LogLine[] | null> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => end(null), LINES_MS);
    const stop = log.subscribe(({ items }) => {
      if (items.length > 0) end(items);
    });
    function end(found: readonly LogLine[] | null): void {
      clearTimeout(timer);
      // Defer the call, because the source may deliver before `subscribe` has returned `stop`.
      queueMicrotask(() => stop());
      resolve(found);
    }
  });
}

/** Parses a client's permission violation from a log line; `null` for any other line. */
export function denialOf({ node, at, text }: LogLine): Denial | null {
  const { user = null, what, subject } = VIOLATION.exec(text)?.groups ?? {};
  if (subject === undefined) return null;
  return { node, at, user, operation: what === 'Publish' ? 'publish' : 'subscribe', subject };
}

/** Whether the current permissions still deny the operation. They may have changed since the log line was written. */
function isStillTrue({ user, operation, subject }: Denial, roles: AccountExtras['roles']): boolean {
  const role = roles.find(({ name }) => name === user);
  if (role === undefined) return true;
  const permissions = { ...role, allowResponses: Boolean(role.allow_responses) };
  return !(operation === 'publish' ? mayPublish : maySubscribe)(permissions, subject).allowed;
}
