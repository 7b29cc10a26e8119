import { nkeys } from '@nats-io/transport-node';
import type { JetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { compareVersions } from '#basics/nats/config-field.ts';
import type { LabAccess } from '#broker/cluster/access/model/lab-access.ts';

/**
 * The first server version with `allowed_accounts`. Outside operator mode, the lab needs that option to exempt its own
 * users from the callout.
 */
const SINCE = '2.11.0';

/**
 * Refuses a callout with which the servers would not start.
 *
 * @param version the version of the oldest server; `undefined` if it is not known
 * @throws JetlabError `invalid-config`, `server-too-old`
 */
export function requireUsableCallout(access: LabAccess, version: string | undefined): void {
  for (const [field, key] of Object.entries(access.callout ?? {})) {
    if (key === undefined || hasChecksum(key)) continue;
    const advice = 'Copy the public key again. The servers have not changed.';
    throw natsError('invalid-config', { field, reason: 'the checksum of the key is wrong', advice });
  }
  const tooOld = tooOldForCallout(access, version);
  if (tooOld !== null) throw tooOld;
}

/** Returns an error if this nats-server version is too old for the lab's auth callout; otherwise `null`. */
export function tooOldForCallout({ callout, mode }: LabAccess, version: string | undefined): JetlabError | null {
  if (!callout || mode === 'operator' || version === undefined || compareVersions(version, SINCE) >= 0) return null;
  return natsError('server-too-old', { what: 'an auth callout that leaves out some users', since: '2.11', version });
}

function hasChecksum(key: string): boolean {
  try {
    nkeys.fromPublic(key);
    return true;
  } catch {
    return false;
  }
}
