import { compareVersions } from '#basics/nats/config-field.ts';
import type { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import { describeGivenUp, type GivenUp } from '#features/consumer/model/given-up.ts';
import type { Remedy } from './finding.ts';
import { action, advice, command } from './format.ts';

interface GivenUpCase {
  stream: string;
  consumer: string;
  retention: string | undefined;
  config: Pick<Partial<ConsumerConfig>, 'deliver_policy' | 'opt_start_seq'>;
  /** How many messages the stream has. */
  stored: number | undefined;
  /** Whether the servers are new enough to reset a consumer. */
  canReset: boolean;
  /** Set if every delivered message from this sequence on was given up, so that a reset to it repeats no acked one. */
  onlyFrom?: number | undefined;
  /** Whether some stream stores the advisories about this consumer's messages that reached `max_deliver`. */
  hasDeadLetters?: boolean | undefined;
}

const ALL_AGAIN =
  'Deliver again what the stream still has. That includes acked messages that it keeps for other consumers';

/**
 * Returns the remedies that get back the messages that a consumer gave up after `max_deliver`. A consumer reset is
 * not offered with retention limits if it would deliver acked messages again too.
 */
export function givenUpRemedies(context: GivenUpCase): Remedy[] {
  const { stream, consumer, retention, hasDeadLetters } = context;
  const isExact = retention === 'limits' && context.onlyFrom !== undefined;
  const earliest = earliestReset(context.config);
  const start = isExact && earliest !== null ? context.onlyFrom : earliest;
  const canReset = context.canReset && start !== null && context.stored !== 0;
  const text = 'Correct the client, then deliver every message without an ack again';
  const reset = ['consumer', 'reset', stream, consumer, '--to', String(start), '--confirm', consumer];
  return [
    canReset && (retention === 'workqueue' || isExact)
      ? action('consumer.reset', { stream, consumer }, command(text, ...reset))
      : advice(
          'Correct the client. Unless it has finished them late, publish them again with a new message id. Other consumers of their subjects get them again too',
        ),
    ...(canReset && retention === 'interest'
      ? [action('consumer.reset', { stream, consumer }, command(ALL_AGAIN, ...reset))]
      : []),
    ...(hasDeadLetters
      ? [command('List those that were captured as dead letters', 'dead-letters', 'ls', stream, consumer)]
      : []),
  ];
}

/** The earliest position to which a server resets a consumer; `null` if its deliver policy has none by sequence. */
function earliestReset({ deliver_policy: policy = 'all', opt_start_seq: seq }: GivenUpCase['config']) {
  if (policy === 'all') return 'first';
  return policy === 'by_start_sequence' ? (seq ?? null) : null;
}

/**
 * Whether the messages may have been acked late instead of given up. With `max_deliver` 1, an ack after `ack_wait`
 * changes no counter of the consumer, and `most` is then `null`.
 */
const mayBeAckedLate = ({ most }: GivenUp): boolean => most === null;

/** Formats the given-up messages for a balance: "at least 3 messages given up". */
export function countGivenUp(gone: GivenUp): string {
  return `${describeGivenUp(gone)} given up${mayBeAckedLate(gone) ? ' or acked late' : ''}`;
}

/** Says in one sentence that the consumer `who` gave messages up. */
export function describeGivingUp(who: string, gone: GivenUp, because?: string): string {
  return mayBeAckedLate(gone)
    ? `${who} got no ack in time for ${describeGivenUp(gone)}, and max_deliver is 1: ${because ?? 'clients have refused or dropped the work, or acked it late'}.`
    : `${who} gave up ${describeGivenUp(gone)} after max_deliver${because ? `: ${because}` : ''}.`;
}

export const INTEREST_MAY_DELETE =
  'An interest stream can delete such a message once later ones are acked. If it is still undone, save it soon.';

/** Says what becomes of messages that a consumer has given up. */
export function describeAfterGivingUp(retention: string | undefined): string {
  return `The consumer does not try them again by itself.${retention === 'interest' ? ` ${INTEREST_MAY_DELETE}` : ''}`;
}

/** Whether servers of this version can reset a consumer. */
export function hasReset(version = ''): boolean {
  return compareVersions(version, '2.14') >= 0;
}
