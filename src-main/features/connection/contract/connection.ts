import { z } from 'zod';
import { Connection, ConnectionId, TargetState } from '#basics/nats/connection.ts';
import { Destination } from '#features/codegen/model/login/login-help.ts';
import { AccountFacts } from '#features/target/model/account.ts';
import { TargetServers } from '#features/target/model/servers.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { Diagnosis } from '../model/diagnosis.ts';
import { ConnectionDraft, ConnectionForm, PastedConnection } from '../model/own-connection.ts';

/**
 * The contract for servers outside the lab. Each request from a window or a CLI command names the connection that it is
 * meant for; see `wire.ts`.
 */
export const connection = {
  /** The state of the target: the lab or the connection that the request names. */
  'site.state': topic({ past: 'none', params: z.null(), value: TargetState }),
  /** The usage and limits of this login's account. */
  'site.account': command({ effect: 'read', input: z.null(), output: AccountFacts }),
  /** How a program connects to these servers, without secrets. */
  'site.help': command({ effect: 'read', input: z.null(), output: Destination }),
  /** The servers and their Raft groups; `null` before the first answer, and for the lab, which has `lab.snapshot`. */
  'site.servers': topic({ past: 'none', params: z.null(), value: TargetServers.nullable() }),
  'connection.list': topic({ past: 'none', params: z.null(), value: z.array(Connection) }),
  /**
   * Allows or forbids changes to the servers. To allow them, `confirm` must be the connection's label; forbidding needs
   * no confirmation.
   */
  'connection.setMayChange': command({
    effect: 'write',
    input: z.object({
      id: ConnectionId,
      mayChange: z.boolean(),
      confirm: z.string(),
      /** How long changes stay allowed, in milliseconds. If omitted, they stay allowed until the user forbids them. */
      forMs: z.number().positive().optional(),
    }),
    output: z.null(),
  }),
  /**
   * Turns watching on or off. As long as Jetlab runs, it stays connected to watched servers and records their history.
   */
  'connection.setWatched': command({
    effect: 'write',
    input: z.object({ id: ConnectionId, isWatched: z.boolean() }),
    output: z.null(),
  }),
  /** Sets the connection that provides the system account login; `null` means the connection itself. */
  'connection.setSystem': command({
    effect: 'write',
    input: z.object({ id: ConnectionId, system: ConnectionId.nullable() }),
    output: z.null(),
  }),
  /** Tests a connection step by step. It takes at most 5 s. */
  'connection.examine': command({ effect: 'read', input: z.object({ id: ConnectionId }), output: Diagnosis }),
  /** Returns the form's initial state for editing a connection made in Jetlab, or for a new one if `id` is `null`. */
  'connection.form': command({
    effect: 'read',
    input: z.object({ id: ConnectionId.nullable() }),
    output: ConnectionForm,
  }),
  /** Parses pasted addresses, a context file or a credentials file, or the path of such a file. */
  'connection.readPasted': command({
    effect: 'read',
    input: z.object({ text: z.string().max(100_000) }),
    output: PastedConnection,
  }),
  /** Tests the connection in the form before it is saved. */
  'connection.examineDraft': command({ effect: 'read', input: ConnectionDraft, output: Diagnosis }),
  'connection.save': command({ effect: 'write', input: ConnectionDraft, output: z.object({ id: ConnectionId }) }),
  /** Removes a connection that was made in Jetlab, with its secret. The servers do not change. */
  'connection.remove': command({ effect: 'write', input: z.object({ id: ConnectionId }), output: z.null() }),
  /** Supplies the secret after a `secret-needed` error. Refused if the servers do not accept the secret. */
  'connection.giveSecret': command({
    effect: 'write',
    input: z.object({ id: ConnectionId, secret: z.string().max(100_000) }),
    output: z.null(),
  }),
};
