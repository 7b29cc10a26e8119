import { z } from 'zod';
import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import {
  Backup,
  LastKnownStream,
  Losses,
  Purge,
  StreamDetail,
  StreamMove,
  StreamSummary,
  Transfer,
} from '../model/stream.ts';

const Named = z.object({ name: z.string() });
const Confirmed = z.object({ name: z.string(), confirm: z.string() });

export const stream = {
  'stream.list': topic({ past: 'recorded', params: z.null(), value: z.array(StreamSummary) }),
  /** The streams as the cluster last reported them, to show while the cluster does not respond. */
  'stream.lastKnown': topic({ past: 'none', params: z.null(), value: z.array(LastKnownStream) }),
  'stream.create': command({
    effect: 'write',
    input: StreamConfig,
    output: z.object({ name: z.string(), leader: NodeName.nullable() }),
  }),
  /** Reads a stream from its leader. Fails with `no-leader` or `server-timeout` if its only replica is down. */
  'stream.get': command({ effect: 'read', input: Named, output: StreamDetail }),
  /** The name of the stream that has a subject, even if it is down; `null` if there is none. */
  'stream.bySubject': command({
    effect: 'read',
    input: z.object({ subject: z.string() }),
    output: z.string().nullable(),
  }),
  /**
   * Measures the traffic on subjects for the given time: messages per second, and the mean size of their payloads. Used
   * to estimate the size of a stream before it is created.
   */
  'stream.measure': command({
    effect: 'read',
    input: z.object({
      subjects: z.array(z.string().max(1_024)).min(1).max(50),
      seconds: z.number().int().min(1).max(15),
    }),
    output: z.object({ messages: z.number().int(), rate: z.number(), size: z.number() }),
  }),
  /**
   * Returns the configurations of all streams, including streams without a leader, so that a new configuration can be
   * checked against them.
   */
  'stream.configs': command({ effect: 'read', input: z.null(), output: z.array(StreamConfig) }),
  /**
   * Replaces the whole configuration. With `revision`, refuses if another client has changed it since
   * (`changed-meanwhile`). Without it, overwrites such a change. Takes a snapshot before it deletes messages.
   */
  'stream.update': command({
    effect: 'write',
    input: z.object({ config: StreamConfig, revision: z.string().nullable() }),
    output: StreamDetail.extend({ snapshot: z.string().nullable() }),
  }),
  /** Says what restoring a snapshot or a backup does to the mirrors of the stream and to those that source it. */
  'stream.brokenCopies': command({
    effect: 'read',
    input: z.object({
      from: z.union([z.object({ snapshot: z.string() }), z.object({ folder: z.string() })]),
      /** The name for the restored stream; `null` for its own. */
      name: z.string().nullable(),
    }),
    output: z.array(z.string()),
  }),
  /**
   * The progress of a stream that is scaling or moving; otherwise `null`. Updated twice per second while it has a
   * subscriber.
   */
  'stream.move': topic({ past: 'none', params: Named, value: StreamMove.nullable() }),
  /** A text that changes whenever the configuration of a stream, or of one of its consumers, does. `null` means all. */
  'stream.configVersion': topic({
    past: 'none',
    params: Named.extend({ consumer: z.string().nullable() }).nullable(),
    value: z.string(),
  }),
  'stream.cancelMove': command({ effect: 'write', input: Named, output: z.null() }),
  /** Returns what would be lost if the stream were deleted, purged or sealed. Changes nothing. */
  'stream.losses': command({
    effect: 'read',
    input: z.object({
      name: z.string(),
      what: z.discriminatedUnion('kind', [
        z.object({ kind: z.literal('remove') }),
        z.object({ kind: z.literal('seal') }),
        z.object({ kind: z.literal('purge'), purge: Purge }),
      ]),
    }),
    output: Losses,
  }),
  /**
   * Returns the number of messages on each subject, largest first. `truncated` is true if the number of matching
   * subjects exceeds `limit`, or the 300,000 that Jetlab reads at most.
   */
  'stream.subjects': command({
    effect: 'read',
    input: z.object({ name: z.string(), filter: z.string(), limit: z.number().int().min(1).max(10_000) }),
    output: z.object({
      subjects: z.array(z.object({ subject: z.string(), messages: z.number() })),
      total: z.number().int(),
      messages: z.number(),
      truncated: z.boolean(),
    }),
  }),
  /**
   * Purges messages, and returns how many were deleted. First takes a snapshot if an undo is possible (see `undo` in
   * `stream.losses`).
   */
  'stream.purge': command({
    effect: 'write',
    input: Confirmed.extend({ purge: Purge }),
    output: z.object({ messages: z.number(), snapshot: z.string().nullable() }),
  }),
  /** Seals a stream permanently: messages can no longer be added or deleted, and they do not expire. */
  'stream.seal': command({ effect: 'write', input: Confirmed, output: StreamDetail }),
  /**
   * Deletes the stream. `confirm` must repeat the stream's name. Returns what was deleted, and the snapshot for an
   * undo.
   */
  'stream.remove': command({
    effect: 'write',
    input: Confirmed,
    output: z.object({
      messages: z.number().nullable(),
      bytes: z.number().nullable(),
      snapshot: z.string().nullable(),
    }),
  }),
  /** Writes backup.json and stream.tar.s2 like `nats stream backup`, into `folder` or a folder in the workspace. */
  'stream.backup': command({
    effect: 'read',
    input: z.object({ name: z.string(), folder: z.string().nullable(), consumers: z.boolean() }),
    output: z.object({ id: z.string(), folder: z.string() }),
  }),
  /**
   * Restores a stream from a folder that `stream.backup` or `nats stream backup` wrote, under the same name or another
   * one.
   */
  'stream.restore': command({
    effect: 'write',
    input: z.object({ folder: z.string(), name: z.string().nullable() }),
    output: z.object({ id: z.string(), name: z.string() }),
  }),
  'stream.transfers': topic({ past: 'none', params: z.null(), value: z.array(Transfer) }),
  'stream.cancelTransfer': command({ effect: 'read', input: z.object({ id: z.string() }), output: z.null() }),
  /** Backups in the workspace, newest first. */
  'stream.backups': command({ effect: 'read', input: z.null(), output: z.array(Backup) }),
};
