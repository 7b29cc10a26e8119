import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { DesignStep } from '../reports.ts';
import { RENAME_PHASES } from './phases.ts';

const subject = z.string().min(1).max(1_000);
const count = z.number().int().nonnegative();
const sinceEpoch = z.number().describe('milliseconds since the epoch');

export const RenamingInput = z.object({ from: subject, to: subject });
export const RenamePhaseName = z.enum(RENAME_PHASES);

export const RenamePlan = z.object({
  /** The phase to apply next; `null` after the last one. */
  next: RenamePhaseName.nullable(),
  by: z.enum(['mapping', 'streams']),
  phases: z.array(
    z.object({ phase: RenamePhaseName, state: z.enum(['done', 'next', 'later']), steps: z.array(DesignStep) }),
  ),
  /** What the user has to change first, as sentences. */
  obstacles: z.array(z.string()),
  /** Why the next phase would lose messages now, as sentences. */
  waits: z.array(z.string()),
  /** What the rename cannot do, as sentences. */
  limits: z.array(z.string()),
});
export type RenamePlan = z.infer<typeof RenamePlan>;

/**
 * A subject rename that is in progress or has ended. Because of it, an apply uses subject names that differ from those
 * in the design.
 */
export const FollowedRename = RenamingInput.extend({
  /** The phase to apply next; `null` if the rename has ended and the design still has old names. */
  next: RenamePhaseName.nullable(),
  /** The names that differ between the design and the cluster because of the rename. */
  names: z.array(
    z.object({
      kind: z.enum(['stream', 'consumer', 'role']),
      name: z.string(),
      plan: z.array(z.string()),
      now: z.array(z.string()),
    }),
  ),
});
export type FollowedRename = z.infer<typeof FollowedRename>;

/** A client that publishes or subscribes to a subject that is being renamed. */
export const NameUser = z.object({
  does: z.enum(['publishes', 'subscribes']),
  /** The name of its connection; `null` if it has none. */
  client: z.string().nullable(),
  node: NodeName,
  cid: count,
  subject: z.string(),
  queue: z.string().nullable(),
  /** The number of messages that the client published while Jetlab listened, or has received since it subscribed. */
  messages: count,
});
export type NameUser = z.infer<typeof NameUser>;

export const NameUsers = z.object({
  users: z.array(NameUser),
  /**
   * Whether the servers report publishers. If not, `users` lacks them. `knowsSubscribers` does the same for
   * subscribers.
   */
  knowsPublishers: z.boolean(),
  knowsSubscribers: z.boolean(),
});
export type NameUsers = z.infer<typeof NameUsers>;

/** The message counts of one subscriber or consumer in a rehearsal. */
const Receiver = z.object({ name: z.string(), expected: count, missed: count, twice: count });

/** The state of a rehearsal, which runs a rename under load on copies of the streams in the lab. */
export const Rehearsal = z.discriminatedUnion('at', [
  z.object({ at: z.literal('idle') }),
  z.object({
    at: z.enum(['running', 'ended', 'stopped']),
    from: z.string(),
    to: z.string(),
    startedAt: sinceEpoch,
    endedAt: sinceEpoch.nullable(),
    /** The target number of stored messages for the rehearsal. */
    wanted: count,
    acked: count,
    /** The number of acked messages that no stream has. `null` until the rehearsal has ended. */
    lost: count.nullable(),
    /** Messages without an ack after all retries. */
    failed: count,
    /** How many times a publisher resent a message because it got no ack. Subscribers can get such a message twice. */
    repeated: count,
    phases: z.array(z.object({ phase: RenamePhaseName, at: sinceEpoch, acked: count, tookMs: count })),
    receivers: z.array(Receiver),
    error: ErrorValue.nullable(),
  }),
]);
export type Rehearsal = z.infer<typeof Rehearsal>;
