import { hasWildcard } from '#basics/subject/subject.ts';
import { mapSubject, type AccountMapping } from '#basics/subject/transform/mapping.ts';
import type { OutputOf } from '#features/contracts.ts';
import { streamNames } from '#features/stream/service/stream-names.ts';
import type { Target } from '#features/target/service/target.ts';

/**
 * Finds the streams and clients that would receive a message on `subject`. Asks the JetStream API for the streams, and
 * each node's /subsz for the clients.
 *
 * @param mappings the account's mappings, which can redirect the message to other streams
 */
export async function askServer(
  target: Target,
  subject: string,
  mappings: readonly AccountMapping[],
): Promise<OutputOf<'design.ask'>> {
  const { run, status } = target;
  const arriving = hasWildcard(subject)
    ? [subject]
    : mapSubject(mappings, subject).flatMap(({ subject: to, share }) => (to === null || share === 0 ? [] : to));
  const found = await Promise.all(arriving.map((item) => streamNames(run.account, { subject: item })));
  const streams = [...new Set(found.flat())];
  const monitors = status.nodes.flatMap((node) => run.monitorOf(node) ?? []);
  if (hasWildcard(subject) || monitors.length === 0) return { subject, streams, subscriptions: null };
  const receivers = await Promise.all(
    monitors.map(async (monitor) => {
      const reported = await monitor.receiversOf(subject, run.accountId).catch(() => []);
      return reported.map((item) => ({
        node: monitor.node,
        subject: item.subject,
        queue: item.qgroup,
        client: item.cid === null ? 'the server itself' : `client ${item.cid}`,
      }));
    }),
  );
  return { subject, streams, subscriptions: receivers.flat() };
}
