import { isJetlabError } from '#basics/errors/errors.ts';
import type { Host } from '#features/contracts.ts';
import type { PublishResult } from '#features/message/model/publish.ts';
import { cannotCheck, unchecked, type RequestCheck } from '../../model/request/outcome.ts';

/**
 * Checks that a message counts as refused because nobody has its subject. A server answers "no responders" also for a
 * stream that is down, so Jetlab asks the meta leader, which knows such a stream too.
 *
 * @returns the check that replaces the refusal; `null` if the refusal stands
 */
export async function doubtOfRefusal(host: Host, subject: string, result: PublishResult): Promise<RequestCheck | null> {
  if (result.at !== 'refused' || !['no-stream-listens', 'no-responders'].includes(result.error.code)) return null;
  try {
    const stream = await host.call('stream.bySubject', { subject });
    return stream === null
      ? null
      : cannotCheck('the message would be refused', `${stream} has the subject, and did not answer`);
  } catch (error) {
    if (!isJetlabError(error)) throw error;
    if (error.code === 'server-timeout' || error.code === 'jetstream-unavailable')
      return cannotCheck('the message would be refused', error.message);
    // The login may not ask, or the account has no JetStream.
    return unchecked('Whether the message is refused, or its stream is down', `nobody answered. ${error.message}`);
  }
}
