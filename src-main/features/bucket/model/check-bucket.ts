import { checkStreamConfig } from '#features/config/model/stream/check.ts';
import {
  error,
  optionNames,
  type BucketDraft,
  type BucketKind,
  type BucketCheckContext,
  type BucketProblem,
} from './bucket-kind.ts';
import { checkBucketName } from './bucket-name.ts';

/** The ids of the advice rules for streams whose text can be shown unchanged for a bucket. */
const SHARED_ADVICE = new Set(['one-replica', 'even-replicas', 'memory-compression']);

/**
 * Returns errors for values that the server or other clients would refuse, and advice about effects, in the order of
 * the form. An option with an error gets no other entry.
 */
export function checkBucket<Draft extends BucketDraft>(
  kind: BucketKind<Draft>,
  draft: Draft,
  context: BucketCheckContext,
): BucketProblem<Draft>[] {
  const taken = context.buckets.includes(draft.bucket) ? `A bucket named ${draft.bucket} already exists.` : null;
  const wrongName = checkBucketName(draft.bucket, kind.prefix) ?? taken;
  const own: BucketProblem<Draft>[] = [
    ...(wrongName === null ? [] : [error('bucket', wrongName)]),
    ...kind.check(draft, context),
  ];
  // Replace an invalid name with a placeholder, because the name is part of every subject and would make those invalid
  // too.
  const named = wrongName === null ? draft : { ...draft, bucket: 'NAME' };
  const stream = kind.streamOf(named);
  // Replace a replica count of 0 with the invalid value -1, so that the check reports it. The server would silently
  // treat 0 as 1, which is not what the user entered.
  if (stream.num_replicas === 0) stream.num_replicas = -1;
  const ofStream = checkStreamConfig(stream, {
    servers: context.servers,
    existing: [],
    account: context.account,
  }).filter(({ rule }) => rule === undefined || SHARED_ADVICE.has(rule));
  return optionNames(kind).flatMap((name) => {
    const found = [
      ...own.filter(({ field }) => field === name),
      ...ofStream
        .filter(({ field }) => field === kind.options[name].fields[0])
        .map(({ severity, text }) => ({ field: name, severity, text })),
    ];
    return found.find(({ severity }) => severity === 'error') ?? found;
  });
}
