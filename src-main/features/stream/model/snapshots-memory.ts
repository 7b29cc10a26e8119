import { compareVersions } from '#basics/nats/config-field.ts';

/** Older servers respond with "no impl" (10064). */
const SINCE = '2.15.0';

/** Whether this version of nats-server can take and restore a snapshot of a stream in memory. */
export function snapshotsMemory(version: string): boolean {
  return compareVersions(version, SINCE) >= 0;
}
