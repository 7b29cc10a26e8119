import { useState } from 'react';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { ObjectBucketSummary } from '#features/object/model/object.ts';
import { ActionButton, useToolsNow } from '#renderer/actions/index.ts';
import { isReadable, Unreadable } from '#renderer/actions/lab/index.ts';
import { GroupPlates } from '#renderer/features/cluster/plates/index.ts';
import { HealthMark } from '#renderer/features/health/index.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { pointMark } from '#renderer/state/points.ts';
import { navigate } from '#renderer/state/route.ts';
import { Chip } from '#renderer/ui/Chip.tsx';
import { DataTable, figureColumn, type Column, type Sort } from '#renderer/ui/DataTable.tsx';
import { EmptyScreen } from '#renderer/ui/EmptyScreen.tsx';
import { bytes, counted, limitBytes } from '#renderer/ui/figures.ts';
import { FilterInput } from '#renderer/ui/FilterInput.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Menu } from '#renderer/ui/Menu.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { formatStorage } from '#renderer/ui/storage-word.ts';
import { lasting } from '#renderer/ui/times.ts';
import { bucketMenu } from './bucket-menu.tsx';
import { createDocuments, newObjectBucket } from './object-actions.tsx';
import { bucketPath, objectPath } from './object-path.ts';
import styles from './ObjectsScreen.module.css';
import { Transfers } from './Transfers.tsx';

const PREVIEW = [
  ['Bucket', 'Objects', 'Size', 'Max age'],
  ['releases', '12', '418 MB', 'none'],
  ['thumbnails', '3,406', '77 MB', '30 d'],
];

const byName = (a: ObjectBucketSummary, b: ObjectBucketSummary) => (a.config.bucket < b.config.bucket ? -1 : 1);

const COLUMNS: readonly Column<ObjectBucketSummary>[] = [
  {
    id: 'name',
    title: 'Bucket',
    width: 'minmax(180px, 2fr)',
    cell: ({ config }) => (
      <>
        <b className="mono ellipsis">{config.bucket}</b>
        <HealthMark about={{ kind: 'stream', stream: `OBJ_${config.bucket}` }} />
      </>
    ),
    compare: byName,
  },
  figureColumn('bytes', 'Stored', '104px', (row) => (row.untold ? NaN : row.bytes), bytes),
  {
    id: 'limit',
    title: 'Limit',
    width: '104px',
    isNumber: true,
    cell: ({ config }) => (config.max_bytes > 0 ? limitBytes(config.max_bytes) : 'none'),
    compare: (a, b) => a.config.max_bytes - b.config.max_bytes,
  },
  {
    id: 'age',
    title: 'Max age',
    width: '104px',
    isNumber: true,
    cell: ({ config }) => (config.max_age > 0 ? lasting(config.max_age / 1e6) : 'ever'),
  },
  figureColumn('messages', 'Messages', '96px', (row) => row.messages),
  { id: 'storage', title: 'Storage', width: '88px', cell: ({ config }) => formatStorage(config.storage) },
  {
    id: 'nodes',
    title: 'Replicas',
    width: 'minmax(120px, 1fr)',
    cell: ({ stream, leader, nodes }) => <GroupPlates group={streamGroupId(stream)} nodes={nodes} leader={leader} />,
  },
  {
    id: 'sealed',
    title: '',
    width: '88px',
    cell: ({ sealed }) =>
      sealed && (
        <Chip kind="outline" icon="lock">
          sealed
        </Chip>
      ),
  },
];

/** The screen that lists all object stores of the cluster. */
export function BucketList() {
  const host = useHost();
  const tools = useToolsNow();
  const buckets = useTopic('object.buckets', null);
  const phase = useTopic('lab.snapshot', null)?.phase;
  const [filter, setFilter] = useState('');
  const [selected, setSelected] = useState<string | null>(null);
  const [sort, setSort] = useState<Sort>({ column: 'name', isDescending: false });
  const wanted = filter.trim().toLowerCase();
  const rows = (buckets ?? []).filter(({ config }) =>
    `${config.bucket} ${config.description}`.toLowerCase().includes(wanted),
  );
  const isUnreadable = !buckets?.length && phase !== undefined && !isReadable(phase);
  return (
    <div className="fill-column">
      <ScreenBar
        title="Objects"
        actions={
          <>
            {buckets && buckets.length > 0 && (
              <FilterInput label="Filter buckets" placeholder="Name" value={filter} onChange={setFilter} />
            )}
            <ActionButton
              action={newObjectBucket}
              context={null}
              variant="primary"
              words="label"
              {...pointMark('objects.new')}
            />
          </>
        }
      >
        {buckets && !isUnreadable && <span className="text-3 fs-12">{counted(buckets.length, 'bucket')}</span>}
      </ScreenBar>
      <Transfers bucket={null} onShow={(bucket, name) => navigate(objectPath(bucket, name))} />
      {!buckets && !isUnreadable && (
        <div className={styles.waiting} aria-busy="true">
          <Skeleton width="40%" />
          <Skeleton width="55%" />
        </div>
      )}
      {isUnreadable && (
        <div className="alone">
          <Unreadable icon="objects" what="Buckets" phase={phase} />
        </div>
      )}
      {buckets?.length === 0 && !isUnreadable && (
        <EmptyScreen
          icon="objects"
          title="This cluster has no object buckets"
          preview={PREVIEW}
          actions={
            <>
              <ActionButton action={newObjectBucket} context={null} variant="primary" words="label" withIcon={false} />
              <ActionButton action={createDocuments} context={null} words="label" withIcon={false} />
            </>
          }
        >
          A bucket stores files of any size. It splits each file into chunks and stores them as messages of a stream.
        </EmptyScreen>
      )}
      {buckets && buckets.length > 0 && (
        <DataTable
          label="Object buckets"
          columns={COLUMNS}
          rows={rows}
          keyOf={(row) => row.config.bucket}
          selected={selected}
          onSelect={setSelected}
          onOpen={(bucket) => navigate(bucketPath(bucket))}
          onEnter={(bucket) => navigate(bucketPath(bucket))}
          sort={sort}
          onSort={setSort}
          rowActions={(row) => (
            <Menu
              label={`More for ${row.config.bucket}`}
              placement="bottom end"
              groups={bucketMenu({ host, tools, bucket: row.config.bucket, summary: row, pickFolder: null })}
            >
              <IconButton icon="more" label={`More for ${row.config.bucket}`} variant="quiet" size="sm" />
            </Menu>
          )}
          empty={<p className={styles.nothing}>No bucket name contains “{filter}”.</p>}
        />
      )}
    </div>
  );
}
