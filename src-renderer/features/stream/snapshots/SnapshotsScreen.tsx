import { ActionButton } from '#renderer/actions/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { bytes, counted, limitBytes } from '#renderer/ui/figures.ts';
import { Panel } from '#renderer/ui/Panel.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import { dateAndClock, lasting } from '#renderer/ui/times.ts';
import { StreamListSkeleton } from '../list/StreamListSkeleton.tsx';
import { StreamsLinks } from '../StreamsLinks.tsx';
import { Backups } from './Backups.tsx';
import { forgetSnapshot, undoSnapshot } from './snapshot-actions.tsx';
import styles from './SnapshotsScreen.module.css';

/** The screen that lists the deletions and purges that can still be undone, and the workspace's backups. */
export function SnapshotsScreen() {
  const list = useTopic('snapshot.list', null);
  const now = useNow(1_000);
  return (
    <div className="fill-column">
      <ScreenBar title="Streams">
        <StreamsLinks current="snapshots" />
      </ScreenBar>
      {!list && <StreamListSkeleton />}
      {list && (
        <div className={styles.body}>
          <Panel
            title="Deletions and purges that you can undo"
            end={`${bytes(list.bytes)} of ${limitBytes(list.budget)} used; Jetlab deletes the oldest first`}
          >
            {list.snapshots.length === 0 ? (
              <p className="text-2 fs-12">
                There is nothing to undo. Before you delete or purge a stream, Jetlab takes a snapshot, and keeps it for
                a week. For a stream in memory, this needs nats-server 2.15.
              </p>
            ) : (
              <table className={styles.table} aria-label="Snapshots">
                <TableHead titles={['Stream', 'Action', 'When', 'Contents', 'Expires in']} hasActions />
                <tbody>
                  {list.snapshots.map((snapshot) => (
                    <tr key={snapshot.id}>
                      <th scope="row" className="mono">
                        {snapshot.stream}
                      </th>
                      <td>{snapshot.before}</td>
                      <td className="mono">{dateAndClock(snapshot.takenAt)}</td>
                      <td>
                        {counted(snapshot.messages, 'message')}, {counted(snapshot.consumers, 'consumer')},{' '}
                        {bytes(snapshot.bytes)}
                      </td>
                      <td>{lasting(Math.max(0, snapshot.expiresAt - now))}</td>
                      <td className={styles.actions}>
                        <ActionButton action={undoSnapshot} context={snapshot} size="sm" words="label" />
                        <ActionButton
                          action={forgetSnapshot}
                          context={snapshot}
                          size="sm"
                          words="label"
                          variant="quiet"
                        />
                      </td>
                    </tr>
                  ))}
                </tbody>
              </table>
            )}
          </Panel>
          <Backups />
        </div>
      )}
    </div>
  );
}
