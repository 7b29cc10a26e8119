import { z } from 'zod';
import type { Misbehaviour } from '../client/index.ts';
import type { Login } from '../login/index.ts';

/**
 * Messages between the process that injects a fault and the faulty client, over Node's IPC channel.
 *
 *     injector                  client
 *     start             ->                     first, once
 *                       <-      ready          it pulls messages; a poison message is stored
 *                       <-      report         after new deliveries, at most ten times a second
 *                       <-      full           it holds a whole batch, so Jetlab can kill it now
 *     leave             ->
 *                       <-      left           it has nakked its unacked messages
 *
 * The injector validates each message that it receives against a schema.
 */

/**
 * The header that marks a poison message. Its value is the fault's id, so that Jetlab deletes only a message that it
 * published itself.
 */
export const MARK_HEADER = 'Jetlab-Fault';

const count = z.number().int().nonnegative();
const sequence = count.nullable();

/** What the faulty client reports about the messages that it has received and acked. */
const Report = z.object({
  /** Deliveries, including redeliveries. */
  taken: count,
  /** Messages that the client holds now, without an ack or a nak. */
  held: count,
  /** Deliveries of messages that this client had received before. */
  again: count,
  acked: count,
  /** The lowest and the highest sequence among the messages that the client did not ack at once. */
  lowest: sequence,
  highest: sequence,
  /** When the client first received a message that it did not ack at once, in milliseconds since the epoch. */
  since: z.number().nullable(),
  /** The sequence of the poison message, and how many times it was delivered. */
  poison: z.object({ sequence: count, deliveries: count }).nullable(),
});
export type ClientReport = z.infer<typeof Report>;

export const NOTHING_YET: ClientReport = {
  taken: 0,
  held: 0,
  again: 0,
  acked: 0,
  lowest: null,
  highest: null,
  since: null,
  poison: null,
};

/**
 * The way in which the faulty client mishandles its messages. It publishes its poison message itself, to `subject`. For
 * a crash it reports when it holds enough messages, or when no more arrive; then Jetlab kills it.
 */
export type Wrong = Exclude<Misbehaviour, { does: 'poison' }> | { does: 'poison'; subject: string };

export interface ClientPlan {
  /** The id of the fault. A poison message carries it in the `MARK_HEADER` header. */
  id: string;
  /** The name of the connection. */
  name: string;
  stream: string;
  consumer: string;
  /** The deliver subject of a push consumer; `null` for a pull consumer. */
  push: { subject: string; group: string | null } | null;
  /** The priority group that pull requests name, if the consumer has priority groups. */
  priorityGroup: string | null;
  wrong: Wrong;
}

/** Where a client connects, and how it logs in. */
export interface ClientEndpoint {
  urls: string[];
  login: Login;
}

export type ToClient = { t: 'start'; endpoint: ClientEndpoint; plan: ClientPlan } | { t: 'leave' };

export const FromClient = z.discriminatedUnion('t', [
  z.object({ t: z.literal('ready'), report: Report }),
  z.object({ t: z.literal('report'), report: Report }),
  z.object({ t: z.literal('full'), report: Report }),
  z.object({ t: z.literal('left'), report: Report }),
  z.object({ t: z.literal('failed'), text: z.string() }),
]);
export type FromClient = z.infer<typeof FromClient>;
