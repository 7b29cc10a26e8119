import { formatLength } from '#basics/text/elapsed.ts';
import { proved, unproved } from '../evidence/poll-until.ts';
import { defineFault } from '../fault.ts';
import { onConsumer, startClient } from './on-consumer.ts';

/** A message counts as never acked after this long, because a correct client acks much earlier. */
const SILENT_MS = 1_000;
const FAULT = 'A client that never acks';

/** Adds a client that fetches messages and never acks them. The server redelivers them after ack_wait. */
export const consumerSilent = defineFault({
  kind: 'consumer.silent',
  undo: 'heals',
  aim: (recipe, roles) => onConsumer(recipe, roles, { title: 'never acks', fault: FAULT, redelivers: false }),
  inject: async (job) => {
    const { client, before, common, proveBy } = await startClient(job, job.recipe, {
      fault: FAULT,
      wrong: { does: 'silent' },
    });
    return {
      ...common,
      prove: proveBy((now) => {
        const { held, lowest, since } = client.report;
        const forMs = Date.now() - (since ?? Date.now());
        const counts = `num_ack_pending ${before.inFlight} before, ${now.inFlight} now, ack floor ${now.ackFloor}`;
        const words = `The client has had ${held} without an ack for ${formatLength(forMs)}, from sequence ${lowest}: ${counts}.`;
        const isHeld = held > 0 && now.inFlight >= held && lowest !== null && now.ackFloor < lowest;
        return isHeld && forMs >= SILENT_MS ? proved(words) : unproved(words);
      }),
    };
  },
});
