import { useState } from 'react';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { KvBucketSummary } from '#features/kv/model/kv-bucket.ts';
import { ActionButton, contextMenu } from '#renderer/actions/index.ts';
import { isReadable, Unreadable } from '#renderer/actions/lab/index.ts';
import { GroupPlates } from '#renderer/features/cluster/plates/index.ts';
import { HealthMark } from '#renderer/features/health/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { kvPath } from '#renderer/state/paths.ts';
import { pointMark } from '#renderer/state/points.ts';
import { navigate } from '#renderer/state/route.ts';
import { Chip } from '#renderer/ui/Chip.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { DataTable, figureColumn, type Column, type Sort } from '#renderer/ui/DataTable.tsx';
import { EmptyScreen } from '#renderer/ui/EmptyScreen.tsx';
import { bytes, counted } from '#renderer/ui/figures.ts';
import { FilterInput } from '#renderer/ui/FilterInput.tsx';
import { OldCounts } from '#renderer/ui/OldCounts.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { formatStorage } from '#renderer/ui/storage-word.ts';
import { JobList } from '../bulk/JobList.tsx';
import { formatTtl } from '../format.ts';
import { createFleet, newBucket } from '../kv-actions.tsx';
import styles from './BucketList.module.css';
import { bucketGroups, BucketMenu } from './BucketMenu.tsx';

const PREVIEW = [
  ['Bucket', 'Keys', 'Size', 'History', 'TTL'],
  ['feature-flags', '24', '6 kB', '10', 'none'],
  ['sessions', '1,830', '940 kB', '1', '30 min'],
  ['leases', '3', '1 kB', '1', '15 s'],
];

/** The screen that lists all key-value buckets. */
export function BucketList() {
  const buckets = useTopic('kv.buckets', null);
  const phase = useTopic('lab.snapshot', null)?.phase;
  const isUnreadable = buckets?.length === 0 && !isReadable(phase);
  const [filter, setFilter] = useState('');
  const [selected, setSelected] = useState<string | null>(null);
  const [sort, setSort] = useState<Sort>({ column: 'bucket', isDescending: false });
  const wanted = filter.trim().toLowerCase();
  const rows = (buckets ?? []).filter(({ config }) =>
    `${config.bucket} ${config.description}`.toLowerCase().includes(wanted),
  );
  return (
    <div className={styles.screen}>
      <ScreenBar
        title="KV"
        actions={
          <>
            {buckets && buckets.length > 0 && (
              <FilterInput label="Filter buckets" placeholder="Name" value={filter} onChange={setFilter} />
            )}
            <ActionButton action={newBucket} context={null} variant="primary" words="label" {...pointMark('kv.new')} />
          </>
        }
      >
        {buckets && !isUnreadable && (
          <span className="text-3 fs-12" role="status">
            {counted(buckets.length, 'bucket')}
          </span>
        )}
      </ScreenBar>
      <JobList bucket={null} />
      {buckets?.some(({ stale }) => stale) && (
        <OldCounts className={styles.notes}>
          Buckets marked “no leader” cannot accept writes. You can still read their keys from running replicas.
        </OldCounts>
      )}
      {!buckets && (
        <div className="alone">
          <Skeleton width="40%" />
        </div>
      )}
      {isUnreadable && (
        <div className="alone">
          <Unreadable icon="kv" what="Buckets" phase={phase} />
        </div>
      )}
      {buckets?.length === 0 && !isUnreadable && (
        <EmptyScreen
          icon="kv"
          title="This cluster has no key-value buckets"
          preview={PREVIEW}
          actions={
            <>
              <ActionButton action={newBucket} context={null} variant="primary" words="label" withIcon={false} />
              <ActionButton action={createFleet} context={null} words="label" withIcon={false} />
            </>
          }
        >
          A bucket stores the newest value of each key, and as many older revisions as you choose. Create one, or start
          with the example.
        </EmptyScreen>
      )}
      {buckets && buckets.length > 0 && (
        <DataTable
          label="Key-value buckets"
          {...pointMark('kv.list')}
          columns={columns}
          rows={rows}
          keyOf={(row) => row.config.bucket}
          selected={selected}
          onSelect={setSelected}
          onOpen={(bucket) => navigate(kvPath(bucket))}
          sort={sort}
          onSort={setSort}
          rowMenu={(summary) =>
            contextMenu(`Actions on ${summary.config.bucket}`, (tools) =>
              bucketGroups({ bucket: summary.config.bucket, summary, selected: null }, tools),
            )
          }
          rowActions={(row) => <BucketMenu bucket={row.config.bucket} summary={row} selected={null} size="sm" />}
          empty={<p className="padded text-2">No bucket name contains “{filter}”.</p>}
        />
      )}
    </div>
  );
}

const by = (of: (row: KvBucketSummary) => number) => (a: KvBucketSummary, b: KvBucketSummary) => of(a) - of(b);

const columns: readonly Column<KvBucketSummary>[] = [
  {
    id: 'bucket',
    title: 'Bucket',
    width: 'minmax(160px, 2fr)',
    cell: ({ config }) => (
      <>
        <span className={cx('mono', styles.name)}>{config.bucket}</span>
        <HealthMark about={{ kind: 'stream', stream: `KV_${config.bucket}` }} />
        {config.mirror !== null && <Chip kind="plain">mirror of {config.mirror}</Chip>}
      </>
    ),
    compare: (a, b) => a.config.bucket.localeCompare(b.config.bucket),
  },
  // The title says "+ deleted", because the servers also count deleted keys as long as their delete markers are stored.
  figureColumn('keys', 'Keys + deleted', '130px', (row) => (row.untold ? NaN : (row.subjects ?? NaN))),
  figureColumn('messages', 'Revisions', '96px', (row) => (row.untold ? NaN : row.messages)),
  figureColumn('bytes', 'Bytes', '90px', (row) => (row.untold ? NaN : row.bytes), bytes),
  figureColumn('history', 'History', '80px', ({ config }) => config.history),
  {
    id: 'ttl',
    title: 'TTL',
    width: '90px',
    cell: ({ config }) => formatTtl(config.ttl),
    compare: by(({ config }) => config.ttl),
  },
  {
    id: 'storage',
    title: 'Storage',
    width: '110px',
    cell: ({ config }) => `${formatStorage(config.storage)}${config.compression ? ', s2' : ''}`,
  },
  {
    id: 'replicas',
    title: 'Replicas',
    width: 'minmax(150px, 1fr)',
    cell: (row) => <GroupPlates group={streamGroupId(row.stream)} nodes={row.nodes} leader={row.leader} />,
  },
];
