import { z } from 'zod';
import { Actor, NodeName } from '#broker/cluster/lab/model/node.ts';
import type { EventKind } from './event-kinds.ts';

export const Lane = z.enum(['actions', 'elections', 'advisories', 'publish']);
export type Lane = z.infer<typeof Lane>;

/**
 * The kind of a stored event. Accepts any name, so that timelines and recordings of other Jetlab versions open
 * completely.
 */
export const StoredEventKind = z.string() as z.ZodType as z.ZodType<EventKind, EventKind>;

/**
 * One event on the timeline: a moment, or a span with a duration. While a span lasts, `endedAt` is null and `open` is
 * true. The event is sent again with the same id when it gets its end, its cause or an effect.
 */
export const TimelineEvent = z.object({
  id: z.number().int(),
  lane: Lane,
  kind: StoredEventKind,
  at: z.number(),
  endedAt: z.number().nullable(),
  open: z.boolean(),
  /** The short label that the timeline shows on the event: "n1 killed", "ORDERS → n3", "4.7 s". */
  title: z.string(),
  /** The full description, shown in the event's details. */
  text: z.string(),
  severity: z.enum(['info', 'late', 'down']),
  actor: Actor.nullable(),
  node: NodeName.nullable(),
  group: z.string().nullable(),
  /** The event that caused this one, by the rules of cause.ts; never a guess. */
  causeId: z.number().int().nullable(),
  /** Further details of the event, by name. The screen shows them, and `Copy as JSON` copies them. */
  facts: z.record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.null()])),
});
export type TimelineEvent = z.infer<typeof TimelineEvent>;
