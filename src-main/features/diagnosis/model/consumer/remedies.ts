import { subjectsCollide } from '#basics/subject/subject.ts';
import { nanosFromWire, writeDuration } from '#basics/text/duration.ts';
import { reachesMaxAge } from '../expiry.ts';
import type { Remedy } from '../finding.ts';
import { action, advice, command, duration } from '../format.ts';
import { hasReset } from '../given-up-remedies.ts';
import { withLongerWait, withTerm } from '../risks.ts';
import { deliversAll, type ConsumerCase } from './case.ts';

/**
 * Returns a remedy that edits the consumer. In the window it opens the consumer's form; in a terminal it is a command
 * that changes one field.
 */
export function edit(
  { stream, consumer, config }: Pick<ConsumerCase, 'stream' | 'consumer' | 'config'>,
  text: string,
  ...change: string[]
): Remedy {
  const remedy = command(text, 'consumer', 'edit', stream, consumer, ...change);
  // Offer no `nats` command for an ephemeral consumer, because that CLI edits only durable ones.
  return action('consumer.edit', { stream, consumer }, config.durable_name ? remedy : { ...remedy, nats: null });
}

/**
 * The lowest ack wait to propose, which is the server's default. `moreTime` normally proposes ten times the current
 * wait, but that is still too short if the user gave the wait in the wrong unit.
 */
const MIN_ACK_WAIT_NS = 30e9;

/**
 * Returns a remedy that makes the time until redelivery at least ten times as long. If the consumer has a backoff, the
 * remedy changes the backoff, because the server then ignores ack_wait. It has no command if messages would expire
 * before their redelivery.
 *
 * @param neededMs how long the clients need, if that is known. The remedy then gives them about that long
 */
export function moreTime(context: ConsumerCase, lead: string, neededMs?: number): Remedy {
  const text =
    neededMs === undefined ? `${lead}. That does not help against naks, and postpones the retries that wait now` : lead;
  const needed = (wait: number) =>
    neededMs === undefined ? wait * 10 : Math.max(wait, Math.ceil(neededMs / 30_000) * 30e9);
  const { ack_wait: ackWait = 0, backoff } = context.config;
  const stream = context.flow?.config;
  const waits = (backoff?.length ? backoff : [ackWait]).map((wait) => Math.max(needed(wait), MIN_ACK_WAIT_NS));
  if (reachesMaxAge(stream, Math.max(...waits) / 1e6)) {
    const limited = `${text}. Keep the wait well below max_age ${duration(stream?.max_age)}, or raise that too`;
    return advice(withLongerWait(limited, stream));
  }
  const written = waits.map((wait) => writeDuration(nanosFromWire(wait))).join(',');
  return edit(context, withLongerWait(text, stream), `${backoff?.length ? 'backoff' : 'ack_wait'}=${written}`);
}

/** Returns the remedy that shows one message with its trace. */
export function inspectMessage({ stream }: ConsumerCase, seq: number): Remedy {
  return command(`Look at message ${seq}`, 'why', 'message', stream, String(seq));
}

/** Returns the advice for a message that no client can process. */
export function endWithTerm({ of }: ConsumerCase): Remedy {
  return advice(
    withTerm('If a message fails each time, correct the client, or let it end the message with term', of.retention),
  );
}

/**
 * Returns the remedies that change the consumer's filter. The consumer must also be reset, because it has already
 * skipped the messages that only the new filter matches. A work-queue or interest stream would delete those messages
 * between the edit and the reset, so for such a stream one command does both.
 */
export function editFilter(context: ConsumerCase, text: string, filter: string): Remedy[] {
  const change = `filter_subject=${filter}`;
  if (context.background?.takenFilters?.some((taken) => subjectsCollide(taken, filter)))
    return [
      advice(
        `If you meant ${filter}: another consumer has it, and a work queue allows only one. Let the clients share that one`,
      ),
    ];
  const isLimits = context.of.retention === 'limits';
  if (isResettable(context))
    return isLimits
      ? [
          edit(context, `${text}, as the first of two steps. What clients get between them comes twice`, change),
          { ...restart(context, 'Then let it go back to the stored messages'), isNextStep: true },
        ]
      : [
          edit(
            context,
            `${text}. That also resets the consumer: what it delivers before the reset can come twice`,
            change,
            '--keep-messages',
          ),
        ];
  return [
    createAgain(context, `${text}: create the consumer again with the filter ${filter} and deliver_policy all`),
    ...(isLimits ? [edit(context, ONLY_FUTURE, change)] : []),
  ];
}

const ONLY_FUTURE =
  'If it needs only future messages, correct the filter in place. It can skip some or all that are stored now';

/** Returns the advice to replace the consumer, in an order that loses no stored message. */
export function createAgain({ of }: ConsumerCase, text: string): Remedy {
  if (of.retention === 'workqueue') return advice(text);
  const fresh = `${text}. A new consumer does not know what this one has acked, and starts where its deliver_policy says`;
  if (of.retention !== 'interest') return advice(fresh);
  return advice(
    `${fresh}. Create the new one first, under another name: deleting this one deletes the messages that no other consumer needs`,
  );
}

/** Returns a remedy that makes the consumer start again at the first stored message. */
export function restart(
  context: ConsumerCase,
  text = 'Let it continue from the first message, or from another one',
): Remedy {
  const { stream, consumer } = context;
  if (!isResettable(context))
    return createAgain(context, 'To get earlier messages, create the consumer again with deliver_policy all');
  const again =
    context.of.retention === 'workqueue' ? '' : '. It also delivers the stored ones that were already acked';
  return action(
    'consumer.reset',
    { stream, consumer },
    command(text + again, 'consumer', 'reset', stream, consumer, '--to', 'first'),
  );
}

/**
 * Whether the server can reset the consumer, which requires nats-server 2.14 and the deliver policy `all`
 * (`resetStartingSeq` in server/consumer.go).
 */
function isResettable(context: ConsumerCase): boolean {
  return deliversAll(context) && serversReset(context);
}

/** Whether the servers can reset consumers. Case files from older versions lack the servers' version. */
export function serversReset({ serverVersion }: ConsumerCase): boolean {
  return serverVersion === undefined || hasReset(serverVersion);
}
