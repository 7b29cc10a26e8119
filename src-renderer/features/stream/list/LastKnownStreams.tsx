import { memo, useState } from 'react';
import type { LabPhase } from '#broker/cluster/lab/model/lab.ts';
import { Unreadable } from '#renderer/actions/lab/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { DataTable, type Sort } from '#renderer/ui/DataTable.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { streamColumns } from './stream-columns.tsx';
import styles from './StreamList.module.css';
import { StreamListSkeleton } from './StreamListSkeleton.tsx';

const columns = streamColumns([]).filter(({ id }) => id !== 'leader');

/**
 * The last known streams, shown while the cluster does not respond. Memoized, because the screen around it renders
 * again with each election of a start.
 */
export const LastKnownStreams = memo(function LastKnownStreams({ phase }: { phase: LabPhase | undefined }) {
  const known = useTopic('stream.lastKnown', null);
  const [selected, setSelected] = useState<string | null>(null);
  const [sort, setSort] = useState<Sort>({ column: 'name', isDescending: false });
  if (known === undefined) return <StreamListSkeleton />;
  if (known.length === 0) {
    return (
      <div className="alone">
        <Unreadable icon="streams" what="Streams" phase={phase} />
      </div>
    );
  }
  return (
    <>
      <div className={styles.notes}>
        <Note kind="plain" title="Last known streams" role="status">
          {phase === 'starting' ? 'The cluster is starting.' : 'The cluster does not answer.'} These are its streams as
          they were when it last answered.
        </Note>
      </div>
      <DataTable
        label="Last known streams"
        columns={columns}
        rows={known.map((stream) => ({ ...stream, leader: null, stale: true }))}
        keyOf={(stream) => stream.name}
        selected={selected}
        onSelect={setSelected}
        sort={sort}
        onSort={setSort}
      />
    </>
  );
});
