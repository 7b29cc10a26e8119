import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import { formatClockMs } from '#basics/text/elapsed.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import type { OutputOf } from '#features/contracts.ts';
import { ttlText } from '#features/message/model/ttl.ts';
import { formatWritten } from '../model/format-written.ts';
import type { KeyState } from '../model/key-state.ts';
import type { KvBucketSummary } from '../model/kv-bucket.ts';
import type { KvImportPlan, KvJob } from '../model/kv-bulk.ts';

export interface KeyLine {
  key: string;
  revision: number;
  /** Milliseconds since the epoch. */
  time: number;
  size: number;
  operation: KeyState;
}

/**
 * A bucket with two counts: `keys` that have a value, and `markers` of deleted keys. Both are `null` if the keys could
 * not be counted.
 */
export type CountedBucket = KvBucketSummary & { keys: number | null; markers: number | null };

/** Formats the output of `jetlab kv ls`. */
export function bucketLines(buckets: readonly CountedBucket[], style: Style): string[] {
  if (buckets.length === 0) return ['No buckets. Create one with `jetlab kv add NAME`.'];
  return table(
    [
      { title: 'BUCKET' },
      { title: 'KEYS', align: 'right' },
      { title: 'DELETED', align: 'right' },
      { title: 'REVISIONS', align: 'right' },
      { title: 'BYTES', align: 'right' },
      { title: 'HISTORY', align: 'right' },
      { title: 'TTL' },
      { title: 'LEADER' },
      { title: 'REPLICAS' },
    ],
    buckets.map((bucket) =>
      bucket.untold
        ? [
            style.strong(bucket.config.bucket),
            ...Array.from({ length: 6 }, () => formatCount(null)),
            style.late('none'),
            `${bucket.nodes.join(' ')} ${style.late('(its servers do not answer)')}`.trim(),
          ]
        : [
            style.strong(bucket.config.bucket),
            bucket.keys === null && bucket.subjects !== null
              ? `up to ${formatCount(bucket.subjects)}`
              : formatCount(bucket.keys),
            formatCount(bucket.markers),
            formatCount(bucket.messages),
            formatBytes(bucket.bytes),
            formatCount(bucket.config.history),
            bucket.config.ttl === 0 ? 'none' : formatDuration(nanosFromWire(bucket.config.ttl)),
            bucket.leader ?? style.late('none'),
            bucket.nodes.join(' ') + (bucket.stale ? style.late(' (last known figures)') : ''),
          ],
    ),
  );
}

/** A line of `jetlab kv watch`. */
export function keyLine(line: KeyLine, style: Style): string {
  const operation = line.operation === 'put' ? 'put    ' : style.bad(line.operation.padEnd(7));
  return `${formatClockMs(line.time)} ${operation} ${String(line.revision).padStart(8)} ${line.key} ${formatBytes(line.size)}`;
}

/** Formats the output of `jetlab kv history`. */
export function historyLines(key: string, history: OutputOf<'kv.history'>, style: Style): string[] {
  const { revisions, isWhole, source } = history;
  if (revisions.length === 0) return [`${key} has no revisions.`];
  const hasTtl = revisions.some(({ ttl }) => ttl !== null);
  const lines = table(
    [
      { title: 'REVISION', align: 'right' },
      { title: 'DOES' },
      { title: 'WHEN' },
      { title: 'BYTES', align: 'right' },
      ...(hasTtl ? [{ title: 'TTL' }] : []),
    ],
    revisions.map((revision) => [
      formatCount(revision.revision),
      revision.operation === 'put' ? 'put' : style.bad(revision.operation),
      new Date(revision.time).toISOString(),
      formatBytes(revision.size),
      ...(hasTtl ? [ttlText(revision.ttl)] : []),
    ]),
  );
  const who =
    source.via === 'leader'
      ? `the leader${source.node === null ? '' : `, ${source.node}`}`
      : (source.node ?? 'a replica');
  return [...lines, style.faint(`Read from ${who}.${isWhole ? '' : ' This list does not include older revisions.'}`)];
}

/** Formats the output of `jetlab kv import --dry-run`. */
export function planLines(plan: KvImportPlan, style: Style): string[] {
  const { create, overwrite, same, keep, refused } = plan.counts;
  const total = create + overwrite + same + keep + refused;
  return [
    `${formatCount(create)} new, ${formatCount(overwrite)} to overwrite, ${formatCount(same)} the same, ${formatCount(keep)} kept, ${formatCount(refused)} refused. Nothing was written.`,
    ...plan.remarks.map((remark) => style.faint(remark)),
    ...(plan.loss === undefined ? [] : [style.late(plan.loss)]),
    ...plan.keys.map(({ action, key, line, reason, size, value, was }) =>
      action === 'refused'
        ? `${style.bad('refused')} ${line === null || key === `line ${line}` ? '' : `line ${line}: `}${key}: ${reason ?? ''}`
        : `${ACTIONS[action]} ${key}${was === undefined ? '' : ` (was ${was})`} = ${value === undefined ? formatBytes(size) : JSON.stringify(value)}`,
    ),
    ...(total > plan.keys.length ? [`and ${formatCountOf(total - plan.keys.length, 'more key')}`] : []),
    ...nameLines(plan),
  ];
}

const ACTIONS = { create: 'new      ', overwrite: 'overwrite', same: 'same     ', keep: 'keep     ' } as const;

/** Formats the hint about what to do with names that are not valid keys. */
export function nameLines(plan: KvImportPlan): string[] {
  return plan.keys.some(({ proposal }) => proposal !== undefined)
    ? ['Add --replace-names to import such names under the similar keys.']
    : [];
}

/** Formats the result of a bulk job: the counts, then the keys that failed or got no ack. */
export function jobLines(job: KvJob, style: Style): string[] {
  const parts = [
    formatWritten(job),
    job.skipped > 0 ? `${formatCount(job.skipped)} left as they were` : null,
    job.failed > 0 ? style.bad(`${formatCount(job.failed)} not stored`) : null,
    job.unknown > 0 ? style.late(`${formatCount(job.unknown)} not known`) : null,
    job.untried > 0 ? `${formatCount(job.untried)} not tried` : null,
  ].filter((part) => part !== null);
  return [
    `${job.title}: ${parts.join(', ')}.`,
    ...[...Map.groupBy(job.failures.slice(0, 50), ({ reason }) => reason)].map(
      ([reason, all]) => `${style.bad('not stored')} ${all.map(({ key }) => key).join(', ')}: ${reason}`,
    ),
    ...(job.failures.length > 50 ? [`and ${formatCountOf(job.failures.length - 50, 'more')}`] : []),
    ...job.unknownKeys.slice(0, 50).map((key) => `${style.late('not known')} ${key}: no ack came`),
  ];
}
