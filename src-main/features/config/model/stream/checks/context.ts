import type { StreamConfig, StreamFieldName } from '#basics/nats/stream-config/schema.ts';
import type { AccountLimits } from '#broker/cluster/limits/model/account-limits.ts';
import type { LimitedStream } from '#broker/cluster/limits/model/breaches.ts';
import type { ConfigProblem, Remedy } from '../../config-problem.ts';
import type { StreamIntentId } from '../intents.ts';

/** An existing stream, with the facts that are needed to check another stream against it. */
export interface ExistingStream extends LimitedStream {
  subjects: readonly string[];
  /** The stream's configuration, if known. Used to check for cycles and the size of copies. */
  config?: StreamConfig;
}

/**
 * The facts about the cluster that a stream's configuration is checked against. If an optional fact is missing, the
 * checks that need it are skipped.
 */
export interface StreamCheckContext {
  /**
   * Number of servers in the cluster, including those that are down, because the server places replicas on them too.
   */
  servers: number;
  existing: readonly ExistingStream[];
  /**
   * Free storage of each server in bytes: the configured limit minus the used or reserved space, whichever is larger.
   */
  free?: readonly { file: number; memory: number }[];
  /** The limits of the account. They are checked against the sizes and the number of the `existing` streams. */
  account?: AccountLimits | undefined;
  /** The version of nats-server. The checks report fields that this version does not support. */
  version?: string | null;
  /** The server's `max_payload` in bytes. Larger messages never reach the stream. */
  maxPayload?: number;
  /** Tags of each server, and the name of their cluster, for placement. */
  tags?: readonly (readonly string[])[];
  cluster?: string;
  /** The purpose of the stream, if the user chose one in the form. */
  intent?: StreamIntentId | null;
  /** The current configuration, when the user edits an existing stream. */
  now?: StreamConfig;
  /** How many messages, bytes, subjects and consumers the edited stream has now. */
  holds?: { messages: number; bytes: number; subjects: number; consumers: number };
}

export type StreamProblem = ConfigProblem<StreamFieldName, StreamConfig>;

export function refused(
  field: StreamFieldName,
  code: number,
  text: string,
  remedies?: readonly Remedy<StreamConfig>[],
): StreamProblem {
  return { field, severity: 'error', code, text, ...(remedies ? { ways: remedies } : {}) };
}

/** Creates advice about a field, with the two remedies that the user can choose from. */
export function advised(
  field: StreamFieldName,
  rule: string,
  text: string,
  remedies: readonly [Remedy<StreamConfig>, Remedy<StreamConfig>],
): StreamProblem {
  return { field, severity: 'advice', rule, text, ways: remedies };
}

export function keep(label: string): Remedy<StreamConfig> {
  return { label, patch: {} };
}
