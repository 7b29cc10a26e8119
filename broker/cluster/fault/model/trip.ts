import { z } from 'zod';

/**
 * The name of a program. It can be any text, because the program chooses it. Jetlab truncates longer names to this
 * maximum length.
 */
export const ProgramName = z.string().min(1).max(200);

/** The most messages that one fault can hit. */
export const MAX_HITS = 100_000;

const aim = {
  program: ProgramName,
  /** The fault hits only messages on this subject, which can have wildcards. */
  subject: z.string().min(1).max(255).optional(),
};
const count = z.number().int().min(1).max(MAX_HITS).default(1);
/**
 * How many messages a delaying fault hits. The maximum is lower than for other faults, because delayed messages wait in
 * memory.
 */
const fewer = z.number().int().min(1).max(1_000).default(1);
/** The fault hits only messages of the consumer with this name. */
const consumer = z.string().min(1).max(255).optional();
const delayMs = z.number().int().min(1).max(60_000);

export const Refusal = z.enum(['no-responders', 'stream-full', 'permission', 'max-payload']);
export type Refusal = z.infer<typeof Refusal>;

/** A fault that hits the next `count` messages of one program, on their way to the servers or back. */
export const Trip = z.discriminatedUnion('kind', [
  /** The publish never reaches the server. */
  z.object({ kind: z.literal('program.lose-publish'), ...aim, count }),
  /** The stream stores the publish, and its ack never reaches the program. */
  z.object({ kind: z.literal('program.lose-ack'), ...aim, count }),
  /**
   * The stream stores the publish, and its ack reaches the program late. The default delay is longer than the 5 s that
   * most clients wait.
   */
  z.object({ kind: z.literal('program.delay-ack'), ...aim, count: fewer, delayMs: delayMs.default(6_000) }),
  /** A delivery from a consumer never reaches the program. */
  z.object({ kind: z.literal('program.lose-delivery'), ...aim, consumer, count }),
  /** The program's ack of a message never reaches the server. */
  z.object({ kind: z.literal('program.lose-delivery-ack'), ...aim, consumer, count }),
  /** Delays each delivery of a consumer. All later data on the same connection waits behind it. */
  z.object({
    kind: z.literal('program.slow-delivery'),
    ...aim,
    consumer,
    count: fewer,
    delayMs: delayMs.default(1_000),
  }),
  /**
   * Resets the connection instead of passing on the next ack. By default that is a stream's ack of a publish. If
   * `consumer` is set, it is the program's ack of a delivery.
   */
  z.object({ kind: z.literal('program.cut'), ...aim, consumer, count }),
  /**
   * The publish never reaches the server. Jetlab answers it with the error that `how` selects, in the form that a
   * server would send.
   */
  z.object({ kind: z.literal('program.refuse'), ...aim, count, how: Refusal.default('no-responders') }),
]);
export type Trip = z.infer<typeof Trip>;
export type TripKind = Trip['kind'];

/** A message that a trip has hit. */
export const Hit = z.object({
  at: z.number(),
  subject: z.string(),
  /** The size of the message's payload in bytes. */
  size: z.number(),
  /** The message's `Nats-Msg-Id`. */
  id: z.string().nullable(),
  /** The stream that stores the message, if the server has reported it. */
  stream: z.string().nullable(),
  sequence: z.number().nullable(),
  /** The consumer that delivered the message. */
  consumer: z.string().nullable(),
});
export type Hit = z.infer<typeof Hit>;

/** What a trip has done so far. */
export const TripState = z.object({
  /**
   * How many messages the trip has hit. A delayed message is counted only once its delay is over and it has arrived.
   */
  count: z.number(),
  /** The first messages that the trip has hit. */
  hits: z.array(Hit),
});
export type TripState = z.infer<typeof TripState>;

/**
 * Whether a fault is a trip, that is, one that hits single messages of a program.
 *
 * @public for optional features
 */
export function isTrip<Recipe extends { kind: string }>(recipe: Recipe): recipe is Extract<Recipe, { kind: TripKind }> {
  return recipe.kind.startsWith('program.');
}
