import type { StreamConfig, StreamFieldName } from '#basics/nats/stream-config/schema.ts';
import type { AccountLimits } from '#broker/cluster/limits/model/account-limits.ts';

/**
 * Describes one kind of bucket: a key-value bucket or an object store. Each bucket option maps to fields of the
 * stream's configuration. To check or compare a bucket, Jetlab converts its draft with `streamOf`, runs
 * `checkStreamConfig` or `diffStreamConfig`, and maps each result back to the option. A kind adds only the rules that
 * its NATS clients need.
 */
export interface BucketKind<Draft extends BucketDraft> {
  /** The prefix of the name of the bucket's stream. */
  prefix: string;
  /** The initial values of the form. */
  fresh: Draft;
  /** The bucket's options, in the order of the form. */
  options: Record<OptionName<Draft>, BucketOption<Draft>>;
  streamOf: (draft: Draft) => StreamConfig;
  /**
   * Checks rules beyond those of the stream: finds values that NATS client libraries would refuse, and effects that
   * only this kind of bucket has.
   */
  check: (draft: Draft, context: BucketCheckContext) => Iterable<BucketProblem<Draft>>;
}

export interface BucketDraft {
  bucket: string;
}
export type OptionName<Draft> = keyof Draft & string;

export interface BucketOption<Draft> {
  label: string;
  /** The stream fields that this option sets. The first holds the option's value, and the others change with it. */
  fields: readonly [StreamFieldName, ...StreamFieldName[]];
  /** Formats the option's value for display. Only for options whose value cannot be formatted from its unit alone. */
  words?: (draft: Draft) => string;
  /**
   * Describes the data that is deleted when the option changes to its value in `next`. Replaces the generic warning,
   * which is worded for streams.
   */
  loses?: (next: Draft) => string;
  /** A warning that is shown for every change to this option, unless the server would refuse the change. */
  effect?: string;
}

export interface BucketCheckContext {
  /** The number of servers, including those that are down. */
  servers: number;
  /** Names of the existing buckets of this kind, without the edited one. */
  buckets: readonly string[];
  /** The limits of the account. Only those that concern a single stream are checked. */
  account?: AccountLimits | undefined;
}

/**
 * A problem with a bucket option. Severity `error`: the server or its clients would refuse the value. Severity
 * `advice`: the text explains an effect.
 */
export interface BucketProblem<Draft> {
  field: OptionName<Draft>;
  severity: 'error' | 'advice';
  text: string;
}

export function error<const Field extends string>(field: Field, text: string) {
  return { field, severity: 'error' as const, text };
}

export function advice<const Field extends string>(field: Field, text: string) {
  return { field, severity: 'advice' as const, text };
}

export function optionNames<Draft extends BucketDraft>(kind: BucketKind<Draft>): OptionName<Draft>[] {
  return Object.keys(kind.options) as OptionName<Draft>[];
}
