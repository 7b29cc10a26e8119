import { JetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { isAssetName } from '#features/config/model/stream/checks/identity.ts';

/**
 * Refuses a name that no stream can have. No server answers a request with it, which would look like an outage.
 *
 * @throws JetlabError `stream-not-found`
 */
export function requirePossibleStream(stream: string): void {
  if (isAssetName(stream)) return;
  throw JetlabError.fromData({
    ...natsError('stream-not-found', { stream, serverCode: 10059, description: 'stream not found' }).toData(),
    message: `No stream or bucket can have the name ${JSON.stringify(stream)}.`,
    help: 'Write STREAM or kv/BUCKET, or STREAM/CONSUMER unless you ask about a message. For a subject, use `jetlab why publish SUBJECT`.',
  });
}
