import { compareVersions } from '#basics/nats/config-field.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import type { Finding, Remedy } from '../finding.ts';
import { advice, command } from '../format.ts';
import { hasWaitingClient, isPush, isReplicated, nameOf, nextOf, owed, type ConsumerCase } from './case.ts';
import { figures, lastWorker, outstanding } from './facts.ts';
import type { ConsumerRule } from './rule.ts';

const SHORT_PAUSE =
  'After a resume or a change of its filter, the server may wait for the next publish. Let a short pause run out';

/** Whether a finding can be the reason why waiting messages are not delivered. */
export const explainsStandstill = ({ role }: Finding): boolean =>
  role === undefined || role === 'partial' || role === 'intended';

/** Reports that messages wait although no other rule has found a reason. */
export const standstill: ConsumerRule = {
  code: 'consumer.unknown',
  role: 'closing',
  needs: 'samples',
  isFor: (context) => owed(context) > 0 || nextOf(context).gets === 'messages',
  judge(context, found) {
    if (found.some(explainsStandstill)) return null;
    // A client that works in batches has no request open when the next messages arrive.
    const isBetweenBatches =
      context.first.num_pending === 0 && context.second.num_pending > 0 && !hasWaitingClient(context);
    return {
      severity: isBetweenBatches ? 'info' : 'warning',
      cause: `${nameOf(context)} delivered nothing in ${formatLength(context.apartMs)}. Jetlab has found no cause for that.`,
      since: null,
      evidence: [...lastWorker(context), ...figures(context)],
      effect: `${outstanding(context)}.`,
      ways: [
        ...(hasWaitingClient(context) ? wakeUp(context) : []),
        advice('Look at the errors of the client, and at the log of its server'),
        ...(context.denied === null ? [] : [command('Read the logs', 'logs', '--level', 'WRN')]),
      ],
    };
  },
};

/** Returns the remedies that make the server look for messages again. */
function wakeUp(context: ConsumerCase): Remedy[] {
  const { stream, consumer, serverVersion } = context;
  // A pause does not end the wait of an earlier rate limit, which only a push consumer can have had.
  if (isPush(context) && isReplicated(context))
    return [
      command('After a resume or an edit, its leader may still wait. Elect a new one', 'stepdown', nameOf(context)),
    ];
  const canPause = serverVersion === undefined || compareVersions(serverVersion, '2.11') >= 0;
  return canPause ? [command(SHORT_PAUSE, 'consumer', 'pause', stream, consumer, '--until', '2s')] : [];
}
