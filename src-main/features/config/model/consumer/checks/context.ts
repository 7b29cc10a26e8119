import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { AccountLimits } from '#broker/cluster/limits/model/account-limits.ts';
import type { ConfigProblem, Remedy } from '../../config-problem.ts';
import type { ConsumerConfig, ConsumerFieldName } from '../schema.ts';

/** Another consumer of the same stream. */
export interface ExistingConsumer {
  name: string;
  filters: readonly string[];
}

/**
 * What the checks know about a consumer's stream and servers. A check is skipped if a fact that it needs is missing.
 */
export interface ConsumerCheckContext {
  stream: StreamConfig;
  existing: readonly ExistingConsumer[];
  version?: string | null;
  /** The limits of the account. */
  account?: AccountLimits | undefined;
  /** The number of stored messages that match each filter. A filter without an entry was not counted. */
  matches?: Readonly<Record<string, number | null>>;
  /** All streams with their subjects, to check whether a stream would store the messages that the consumer pushes. */
  streams?: readonly { name: string; subjects: readonly string[] }[];
  /** Whether a stream stores the advisories about messages that reached max_deliver. */
  deadLetters?: { kept: boolean };
  /** The current configuration, when the user edits an existing consumer. */
  now?: ConsumerConfig;
}

export type ConsumerProblem = ConfigProblem<ConsumerFieldName, ConsumerConfig> & {
  /** Set if the form should offer to create the stream that stores dead letters, as a remedy for this problem. */
  offers?: 'dead-letter-stream';
};

export function refused(
  field: ConsumerFieldName,
  code: number,
  text: string,
  remedies?: readonly Remedy<ConsumerConfig>[],
): ConsumerProblem {
  return { field, severity: 'error', code, text, ...(remedies ? { ways: remedies } : {}) };
}

export function advised(
  field: ConsumerFieldName,
  rule: string,
  text: string,
  remedies: readonly [Remedy<ConsumerConfig>, Remedy<ConsumerConfig>],
): ConsumerProblem {
  return { field, severity: 'advice', rule, text, ways: remedies };
}

export function keep(label: string): Remedy<ConsumerConfig> {
  return { label, patch: {} };
}
