import { isJetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { streamReadBy } from '#basics/nats/api-subjects.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { userInfo } from '#platform/nats/user-info.ts';
import { targetError } from '../model/errors.ts';

/** The timeout for a list of streams. The servers wait 4 s for a stream whose node is down. */
const TIMEOUT_MS = 10_000;

/** The server's error code for an account that does not have JetStream enabled. */
const NOT_FOR_ACCOUNT = 10_039;

/**
 * Whether the servers refused a request because the account of the login has no JetStream, such as the system account.
 */
export function hasNoJetStream(error: unknown): boolean {
  return isJetlabError(error, 'server-refused') && error.details.serverCode === NOT_FOR_ACCOUNT;
}

export interface FoundStreams {
  /**
   * One entry for each stream, in the form of a STREAM.INFO response. If all servers of a stream are down, its entry
   * has offline replicas and no leader, and only the configuration is valid.
   */
  infos: unknown[];
  /** The streams whose servers did not respond. Those servers may be slow, or down but not yet known to be. */
  missing: string[];
  /** Why the list may be incomplete; `null` if it is complete. */
  problem: ErrorData | null;
  denied?: Denied;
}

/**
 * Records that the login is not permitted to list the streams, so that the next poll does not try again: a server logs
 * each denied request.
 */
export interface Denied {
  error: unknown;
  /** The streams that the login is permitted to read by name, although it is not permitted to list streams. */
  allowed: readonly string[];
}

/**
 * Lists every stream of the account, reading pages of 256. If the login is not permitted to list streams, returns the
 * streams that it can read by name.
 *
 * @param denied set if an earlier poll on this connection was not allowed to list the streams
 * @throws JetlabError if the login is not permitted to read any stream, or there is no response
 */
export async function findStreams(
  account: AccountSession,
  onPage: (infos: readonly unknown[]) => void = () => undefined,
  denied: Denied | null = null,
): Promise<FoundStreams> {
  const context = { request: 'the list of streams', timeoutMs: TIMEOUT_MS };
  const infos: unknown[] = [];
  const missing: string[] = [];
  try {
    if (denied !== null) throw denied.error;
    for (let total = 1, seen = 0; seen < total;) {
      const page = await account.api.listStreams(context, { offset: seen });
      const reported = listIn(page['streams']);
      const names = new Set(reported.map((info) => (info as { config?: { name?: unknown } }).config?.name));
      infos.push(...reported);
      // If all servers of a stream are down, the response names the stream as missing even if it also includes the
      // stream's info. Count a stream as missing only if its info is not included.
      const absent = new Set([...listIn(page['missing']).map(String), ...Object.keys(page.offline ?? {})]);
      missing.push(...[...absent].filter((name) => !names.has(name)));
      const isLast = infos.length + missing.length === seen;
      seen = infos.length + missing.length;
      total = isLast ? 0 : Number(page['total'] ?? 0);
      onPage(infos);
    }
    return { infos, missing, problem: null };
  } catch (error) {
    // No responders means that JetStream is missing. Without a meta leader, the request would time out instead.
    if (isJetlabError(error, 'no-leader')) throw targetError('jetstream-missing', account.endpoint);
    if (hasNoJetStream(error)) {
      throw targetError('jetstream-not-for-account', {}, { cause: error });
    }
    const names = denied?.allowed ?? (isJetlabError(error, 'not-permitted') ? await allowedStreams(account) : []);
    if (names.length === 0) throw error;
    for (const name of names) {
      infos.push(await account.api.streamInfo(name, { ...context, stream: name }));
    }
    return { infos, missing, problem: toErrorData(error, 'stream.list'), denied: { error, allowed: names } };
  }
}

function listIn(value: unknown): unknown[] {
  return Array.isArray(value) ? value : [];
}

/**
 * Returns the streams that the login's publish permissions allow it to read by name. Servers before 2.10 do not report
 * permissions.
 */
async function allowedStreams(account: AccountSession): Promise<string[]> {
  const allowed = (await userInfo(account.pick('the permissions')))?.permissions?.publish?.allow ?? [];
  return [...new Set(allowed.flatMap((subject) => streamReadBy(subject) ?? []))];
}
