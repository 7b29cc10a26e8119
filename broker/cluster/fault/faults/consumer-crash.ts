import { formatCountOf } from '#basics/text/count.ts';
import type { FaultyClient } from '../../fault-client/index.ts';
import type { ConsumerReading } from '../consumer-reading.ts';
import { pollUntilProved, proved, unproved } from '../evidence/poll-until.ts';
import type { FaultContext } from '../fault-context.ts';
import { defineFault, type Proof } from '../fault.ts';
import { onConsumer, startClient } from './on-consumer.ts';

const TIMEOUT_MS = 15_000;
/** The time, on top of ack_wait, that other clients have to receive and ack the crashed client's messages. */
const RETURN_MS = 20_000;
const FAULT = 'A crash of a client';

/** Adds a client that pulls a batch, and then kills the client's process. The server notices only after ack_wait. */
export const consumerCrash = defineFault({
  kind: 'consumer.crash',
  undo: 'one-way',
  aim: (recipe, roles) => onConsumer(recipe, roles, { title: 'a client crashed', fault: FAULT, redelivers: false }),
  inject: async (job) => {
    const { context, recipe } = job;
    const { client, before, common } = await startClient(job, recipe, {
      fault: FAULT,
      wrong: { does: 'crash', holding: recipe.holding },
    });
    return {
      ...common,
      facts: { ...common.facts, ackWaitMs: before.ackWaitMs },
      prove: async (signal) => {
        await takeBatch(client, signal);
        // Kills the client even if it got fewer messages than requested, because the point of this fault is the crash.
        await client.kill();
        return proveOrphaned({ context, client, before, signal });
      },
      isOver: 'at-proof',
      healedWithinMs: before.ackWaitMs + RETURN_MS,
    };
  },
});

async function takeBatch(client: FaultyClient, signal: AbortSignal): Promise<void> {
  await pollUntilProved({
    signal,
    timeoutMs: TIMEOUT_MS,
    check: async () => (client.isFull || client.isGone ? proved('') : unproved('')),
  });
}

/**
 * Proves that the client's process has ended, and that the server still counts the client's messages as waiting for an
 * ack.
 */
function proveOrphaned(options: {
  context: FaultContext;
  client: FaultyClient;
  before: ConsumerReading;
  signal: AbortSignal;
}): Promise<Proof> {
  const { context, client, before, signal } = options;
  const { held, lowest } = client.report;
  return pollUntilProved({
    signal,
    timeoutMs: 5_000,
    check: async () => {
      if (held === 0 || lowest === null) return unproved(`The client had not received a message of ${before.name}.`);
      const now = await context.consumer(before.stream, before.name);
      const counts = `num_ack_pending ${before.inFlight} before, ${now.inFlight} now, ack floor ${now.ackFloor}`;
      const words = `Process ${client.pid} ended with ${formatCountOf(held, 'message')} in flight, from sequence ${lowest}: ${counts}.`;
      return client.isGone && now.inFlight >= held && now.ackFloor < lowest ? proved(words) : unproved(words);
    },
  });
}
