import { z } from 'zod';

/** One way in which the role `who` can read or write a subject that belongs to the role `whose`. */
export const Access = z.object({
  who: z.string(),
  whose: z.string(),
  does: z.enum(['read', 'write']),
  /** The accessed subject, as the design names it. If the access is to the replies to requests, this is the inbox. */
  subject: z.string(),
  /** The pattern that the role `who` subscribes to or publishes on to get this access. */
  on: z.string(),
  queue: z.string().nullable(),
  /** The entry in the permissions of `who` that allows the access; `null` if it has no allow list. */
  by: z.string().nullable(),
  /**
   * How `who` gets access.
   *
   * - `subject`: directly, on the same subject.
   * - `mapping`, `import`: the messages arrive on another subject, or in another account.
   * - `inbox`: replies to requests.
   * - `stream`: stored messages, through the API of JetStream.
   */
  via: z.enum(['subject', 'mapping', 'import', 'inbox', 'stream']),
  /** The stream, if `via` is `stream`. */
  stream: z.string().nullable(),
  /** Whether the design plans that `who` reads or writes the subject. */
  isPlanned: z.boolean(),
});
export type Access = z.infer<typeof Access>;

/** The result of testing an `Access` on a running nats-server. */
export const Tried = z.object({
  isAllowed: z.boolean(),
  /** What the server answered or delivered, as a sentence. */
  evidence: z.string(),
});
export type Tried = z.infer<typeof Tried>;
