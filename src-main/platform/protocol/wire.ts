import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { ConnectionId } from '#basics/nats/connection.ts';
import { ClientActor } from '#broker/cluster/lab/model/node.ts';

/**
 * The frames of both transports, Electron's IPC and the loopback socket. The socket carries a window's long frames in
 * parts: see `long-frame.ts`.
 *
 *     window                                host
 *     { t: 'hello', token }        ->   { t: 'welcome', version }                socket only, first frame
 *     { t: 'call', id, name, input } ->     { t: 'answer', id, ok, output } | { t: 'refusal', id, error }
 *     { t: 'watch', id, name, params } ->   { t: 'value', id, value }          a topic, at once and after each change
 *                                           { t: 'batch', id, items, dropped, restarted }   a feed
 *                                           { t: 'refusal', id, error }        a watch that is not possible
 *     { t: 'unwatch', id }         ->
 *                                           { t: 'beat', at }                  each second: the host's time
 *                                           { t: 'reach', isOpen }             IPC only: the lab of another process
 */
const id = z.number().int().nonnegative();
const name = z.string().max(64);
/** The saved NATS connection that the request applies to; missing for the lab. */
const site = ConnectionId.optional();

export const ClientFrame = z.discriminatedUnion('t', [
  z.object({
    t: z.literal('hello'),
    /** The host's token, or a one-time pass that a browser page exchanges for the token. */
    token: z.string().max(256),
    /** The kind of client, which the timeline shows as the author of its actions. A window by default. */
    as: ClientActor.optional(),
    /** Asks the host to prove in its welcome that it also knows the token. */
    nonce: z.string().max(256).optional(),
    /** Whether the faults, loads, experiments and mocks that this client starts end when its connection closes. */
    ownsWork: z.boolean().optional(),
  }),
  z.object({ t: z.literal('call'), id, name, input: z.unknown(), site }),
  z.object({ t: z.literal('watch'), id, name, params: z.unknown(), site }),
  z.object({ t: z.literal('unwatch'), id }),
]);
export type ClientFrame = z.infer<typeof ClientFrame>;

export const HostFrame = z.discriminatedUnion('t', [
  z.object({
    t: z.literal('welcome'),
    version: z.string(),
    /** The host's token, sent to a page that logged in with a one-time pass. The page uses it to reconnect. */
    token: z.string().optional(),
    /** HMAC-SHA256 of the nonce with the token as key, in hex. Present if the client sent a nonce. */
    proof: z.string().optional(),
  }),
  z.object({
    t: z.literal('answer'),
    id,
    ok: z.literal(true),
    output: z.unknown(),
  }),
  z.object({ t: z.literal('refusal'), id, error: ErrorValue }),
  z.object({ t: z.literal('value'), id, value: z.unknown() }),
  /** A heartbeat with the host's time. If it arrives late, the client knows that it is showing old data. */
  z.object({ t: z.literal('beat'), at: z.number() }),
  /**
   * Sent to a window whose lab is hosted by another process, whenever the connection to that process is lost or
   * restored.
   */
  z.object({ t: z.literal('reach'), isOpen: z.boolean() }),
  z.object({ t: z.literal('batch'), id, items: z.array(z.unknown()), dropped: z.number(), restarted: z.boolean() }),
]);
export type HostFrame = z.infer<typeof HostFrame>;
