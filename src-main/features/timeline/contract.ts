import { z } from 'zod';
import { TimelineEvent } from '#features/event/model/event.ts';
import { command, feed } from '#platform/protocol/contract.ts';

export const timeline = {
  /** The newest 500 events, then new and changed ones. */
  'timeline.live': feed({ params: z.null(), item: TimelineEvent }),
  /** Returns the newest `limit` events in the range, oldest first. `total` is the number of all events in the range. */
  'timeline.range': command({
    effect: 'local',
    input: z.object({ from: z.number(), to: z.number(), limit: z.number().int().min(1).max(5_000) }),
    output: z.object({ events: z.array(TimelineEvent), total: z.number().int() }),
  }),
  /** One event with its cause and its effects. */
  'timeline.event': command({
    effect: 'local',
    input: z.object({ id: z.number().int() }),
    output: z.object({
      event: TimelineEvent,
      cause: TimelineEvent.nullable(),
      effects: z.array(TimelineEvent),
    }),
  }),
};
