import { waitFor, type Lab } from '#cli/lab.ts';
import type { TargetServers } from '../model/servers.ts';

/**
 * The timeout for listing the servers. A cluster waits 4 s for a stream whose server does not respond, and some logins
 * need two requests.
 */
const SERVERS_MS = 20_000;

/** Returns the servers and Raft groups of the target that `--context` selects, as far as its login may see them. */
export async function serversOf({ host, lost }: Lab): Promise<TargetServers> {
  const timeout = { what: 'The answer of the servers', withinMs: SERVERS_MS };
  // Wait for the servers, not for the streams: a login of the system account has no streams, but sees the servers.
  const reported = await waitFor({ host, lost }, 'site.servers', null, (value) => value !== null, timeout);
  return reported as TargetServers;
}
