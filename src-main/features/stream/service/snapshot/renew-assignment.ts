import type { AccountSession } from '#platform/nats/account-session.ts';
import { wireConfig } from '../own-config.ts';

const TIMEOUT_MS = 3_000;

/**
 * Updates a restored stream with its own configuration, which makes the meta leader write a new stream assignment.
 *
 * In a cluster of nats-server 2.15, the first assignment stays marked as a restore until the servers restart. When the
 * stream's members change later, its server waits for another upload, and the stream neither moves nor gets a leader.
 *
 * A failure is ignored, because the stream is complete, and a login with permission to restore streams may lack
 * permission to update them.
 */
export async function renewAssignment({ api }: AccountSession, stream: string): Promise<void> {
  const context = { request: `the restore of ${stream}`, stream, timeoutMs: TIMEOUT_MS };
  await api
    .streamInfo(stream, context)
    .then(({ config }) => api.updateStream(stream, wireConfig({ ...config }), context))
    .catch(() => undefined);
}
