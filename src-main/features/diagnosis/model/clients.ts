import { z } from 'zod';
import { formatCountOf, formatFew } from '#basics/text/count.ts';

/** A connection of an application, as its server names it. */
const Connection = z.object({ node: z.string(), cid: z.number(), name: z.string().nullable() });

/** A client that subscribes to the subject under diagnosis. */
export const Listener = Connection.extend({
  subject: z.string(),
  queue: z.string().nullable(),
  /** Messages that the server sent to this subscription. */
  messages: z.number(),
  /** Bytes that the server could not send to the connection yet. */
  pendingBytes: z.number(),
  /** Set for the connection of a leaf node. The subscriber behind it can be a client or a stream. */
  isLeaf: z.literal(true).optional(),
});
export type Listener = z.infer<typeof Listener>;

/** A connection that a server closed because the client read too slowly. */
export const Cut = Connection.extend({ at: z.number(), reason: z.string(), subjects: z.array(z.string()) });
export type Cut = z.infer<typeof Cut>;

/** A permission violation in the log of a server. */
export const Denial = z.object({
  node: z.string(),
  at: z.number(),
  user: z.string().nullable(),
  operation: z.enum(['publish', 'subscribe']),
  subject: z.string(),
});
export type Denial = z.infer<typeof Denial>;

/** A pull request that Jetlab observed during the diagnosis. A field that the request lacks is `null`. */
export const Pull = z.object({
  client: Connection.nullable(),
  batch: z.number().nullable(),
  /** The request's `expires`, in milliseconds. */
  expires: z.number().nullable(),
  maxBytes: z.number().nullable(),
  noWait: z.boolean(),
  group: z.string().nullable(),
  minPending: z.number().nullable(),
  minAckPending: z.number().nullable(),
});
export type Pull = z.infer<typeof Pull>;

/** The maximum number of pull requests, and of naks, that Jetlab records during a diagnosis. */
export const MAX_HEARD = 200;

/** Formats how many requests or naks Jetlab heard: `12`, or `at least 200`. */
export function formatHeard({ length }: readonly unknown[]): string {
  return `${length < MAX_HEARD ? '' : 'at least '}${length}`;
}

/** Describes a client connection: `billing on n1 (connection 12)`. */
export function nameOfClient({ node, cid, name }: z.infer<typeof Connection>): string {
  return `${name ?? 'A client without a name'} on ${node} (connection ${cid})`;
}

/** Adds up the subscriptions of each connection, because one client can subscribe to a subject several times. */
export function byConnection(listeners: readonly Listener[]): Listener[] {
  return [...Map.groupBy(listeners, nameOfClient).values()].map((same) =>
    same.reduce((sum, { messages }) => ({ ...sum, messages: sum.messages + messages })),
  );
}

/** Whether a subscriber is not one of Jetlab's own connections. */
export const isApplication = ({ name }: Listener): boolean => !name?.startsWith('jetlab-');

/** Names the queue groups and the other subscribers of one subject; `null` unless several of them get each message. */
export function severalReceivers(listeners: readonly Listener[]): string | null {
  const clients = listeners.filter(isApplication);
  const plain = clients.filter(({ queue }) => queue === null).map(nameOfClient);
  const groups = [...new Set(clients.flatMap(({ queue }) => queue ?? []))];
  if (plain.length + groups.length < 2) return null;
  return [
    groups.length > 0 && `${formatCountOf(groups.length, 'queue group')} (${formatFew(groups)})`,
    plain.length > 0 &&
      `${formatCountOf(plain.length, 'subscriber')} outside a queue group: ${formatFew([...new Set(plain)])}`,
  ]
    .filter(Boolean)
    .join(' and ');
}
