import { isJetlabError } from '#basics/errors/errors.ts';
import type { FaultyClient } from '../../fault-client/index.ts';
import type { ConsumerReading } from '../consumer-reading.ts';
import type { FaultContext } from '../fault-context.ts';
import type { Proof } from '../fault.ts';
import { pollUntilProved, proved, unproved } from './poll-until.ts';

/**
 * Polls the consumer's info until `check` proves the fault. A poll counts as unproved if the faulty client has not
 * received a message yet, or if that client has failed.
 */
export function proveOnConsumer(options: {
  context: FaultContext;
  client: FaultyClient;
  /** The consumer before the fault. */
  before: ConsumerReading;
  signal: AbortSignal;
  timeoutMs: number;
  check(now: ConsumerReading): Proof;
}): Promise<Proof> {
  const { context, client, before, signal, timeoutMs } = options;
  return pollUntilProved({
    signal,
    timeoutMs,
    check: async () => {
      if (client.failure !== null) return unproved(`The client has ended: ${client.failure}.`);
      if (client.report.taken === 0) return unproved(`The client has not received a message of ${before.name}.`);
      try {
        return options.check(await context.consumer(before.stream, before.name));
      } catch (error) {
        if (!isJetlabError(error)) throw error;
        return unproved(error.message);
      }
    },
  });
}

/**
 * Proves from the consumer's `num_redelivered` that the server redelivered messages that the client did not ack in
 * time.
 */
export function deliveredAgain(
  { report }: FaultyClient,
  before: ConsumerReading,
  now: ConsumerReading,
  what: string,
): Proof {
  const counts = `num_redelivered ${before.redelivered} before, ${now.redelivered} now; num_ack_pending ${now.inFlight}`;
  const isSeen = now.redelivered > before.redelivered || (now.redelivered > 0 && report.again > 0);
  return isSeen
    ? proved(`The server redelivers the messages that the client ${what}: ${counts}.`)
    : unproved(`There was no redelivery: ${counts}.`);
}
