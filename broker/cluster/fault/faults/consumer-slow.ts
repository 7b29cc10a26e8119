import { formatLength } from '#basics/text/elapsed.ts';
import type { ConsumerReading } from '../consumer-reading.ts';
import { deliveredAgain } from '../evidence/delivered-again.ts';
import { defineFault, type RecipeOf } from '../fault.ts';
import { faultError } from '../model/fault-errors.ts';
import { onConsumer, startClient } from './on-consumer.ts';

/** How long after ack_wait Jetlab waits for the redelivery. */
const RETURN_MS = 15_000;
const FAULT = 'A client slower than ack_wait';

/**
 * Adds a client that acks each message only after ack_wait has passed, so that the server redelivers the message first.
 */
export const consumerSlow = defineFault({
  kind: 'consumer.slow',
  undo: 'heals',
  aim: (recipe, roles) => {
    const title = (reading: ConsumerReading) => `acks after ${formatLength(workOf(recipe, reading))}`;
    return onConsumer(recipe, roles, { title, fault: FAULT, redelivers: true });
  },
  inject: async (job) => {
    const { context, recipe } = job;
    const workMs = workOf(recipe, await context.consumer(recipe.stream, recipe.consumer));
    const { client, before, common, proveBy } = await startClient(job, recipe, {
      fault: FAULT,
      wrong: { does: 'slow', workMs },
    });
    return {
      ...common,
      facts: { ...common.facts, workMs, ackWaitMs: before.ackWaitMs },
      prove: proveBy((now) => deliveredAgain(client, before, now, 'is still processing'), before.ackWaitMs + RETURN_MS),
    };
  },
});

/**
 * Returns how long the slow client works on each message, in milliseconds.
 *
 * @throws JetlabError `fault-impossible` if the recipe's `workMs` is not longer than ack_wait
 */
function workOf({ workMs }: RecipeOf<'consumer.slow'>, { name, ackWaitMs }: ConsumerReading): number {
  if (workMs === undefined) return Math.ceil(ackWaitMs * 1.5);
  if (workMs > ackWaitMs) return workMs;
  const reason = `work of ${formatLength(workMs)} is within the ack_wait of ${name}, ${formatLength(ackWaitMs)}`;
  throw faultError('fault-impossible', { fault: FAULT, reason });
}
