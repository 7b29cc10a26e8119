import { deliveredAgain } from '../evidence/delivered-again.ts';
import { defineFault } from '../fault.ts';
import { onConsumer, startClient } from './on-consumer.ts';

const FAULT = 'A client that naks';

/** Adds a client that naks every message 100 ms after it arrives. */
export const consumerNak = defineFault({
  kind: 'consumer.nak',
  undo: 'heals',
  aim: (recipe, roles) => onConsumer(recipe, roles, { title: 'naks', fault: FAULT, redelivers: true }),
  inject: async (job) => {
    const { client, before, common, proveBy } = await startClient(job, job.recipe, {
      fault: FAULT,
      wrong: { does: 'nak' },
    });
    return { ...common, prove: proveBy((now) => deliveredAgain(client, before, now, 'naks')) };
  },
});
