import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import type { ObjectBucketSummary, ObjectEntry, Transfer } from '../model/object.ts';

/** Formats the output of `jetlab obj ls`. */
export function bucketLines(buckets: readonly ObjectBucketSummary[], style: Style): string[] {
  if (buckets.length === 0) return ['No object buckets. Create one with `jetlab obj add BUCKET`.'];
  return table(
    [
      { title: 'BUCKET' },
      { title: 'STORED', align: 'right' },
      { title: 'STORAGE' },
      { title: 'LEADER' },
      { title: 'REPLICAS' },
      { title: '' },
    ],
    buckets.map(({ config, bytes, leader, nodes, sealed, stale, untold }) => [
      style.strong(config.bucket),
      formatBytes(untold ? null : bytes),
      config.storage,
      leader ?? style.late('none'),
      nodes.join(' '),
      untold
        ? style.late('its servers do not answer')
        : [sealed && 'sealed', stale && style.late('last known figures')].filter(Boolean).join(', '),
    ]),
  );
}

/** Formats the output of `jetlab obj ls BUCKET`. */
export function objectLines(entries: readonly ObjectEntry[], style: Style): string[] {
  if (entries.length === 0) return ['No objects.'];
  return table(
    [
      { title: 'OBJECT' },
      { title: 'SIZE', align: 'right' },
      { title: 'CHUNKS', align: 'right' },
      { title: 'MODIFIED' },
      { title: 'DIGEST' },
    ],
    entries.map(({ name, size, chunks, time, digest, link }) => [
      style.strong(name),
      link ? 'link' : formatBytes(size),
      link ? '' : formatCount(chunks),
      new Date(time).toISOString().slice(0, 19),
      link ? `to ${link.name ?? 'everything'} in ${link.bucket}` : `${digest.slice(0, 16)}…`,
    ]),
  );
}

/** Formats the output of `jetlab obj verify`. */
export function transferLine({ objects, bytes, faults }: Transfer, style: Style): string[] {
  const read = `Checked the digests of ${formatCountOf(objects?.total ?? 0, 'object')}, ${formatBytes(bytes)}.`;
  if (faults.length === 0) return [`${read} All are correct.`];
  return [read, ...faults.map((fault) => `${style.bad('damaged')}  ${fault.name}: ${fault.reason}`)];
}
