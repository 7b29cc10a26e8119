import { useAnswer, useHost, useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { bytes, counted } from '#renderer/ui/figures.ts';
import { Panel } from '#renderer/ui/Panel.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import { dateAndClock } from '#renderer/ui/times.ts';
import { RestoreDialog } from './RestoreDialog.tsx';
import styles from './SnapshotsScreen.module.css';
import { Transfers } from './Transfers.tsx';

/** Lists the workspace's backups, and the backups and restores in progress. Has a button to restore from any folder. */
export function Backups() {
  const host = useHost();
  const transfers = useTopic('stream.transfers', null);
  const ended = transfers?.filter((transfer) => transfer.state.at !== 'running').length ?? 0;
  // Read the list again after each finished transfer, which may have added a backup.
  const { answer: backups, error } = useAnswer('stream.backups', null, { again: ended });
  const restore = (folder: string, stream: string) =>
    openDialog((close) => <RestoreDialog folder={folder} stream={stream} host={host} onClose={close} />);
  return (
    <>
      <Transfers />
      <Panel title="Backups">
        {error && <ErrorNote error={error} />}
        {backups?.length === 0 && (
          <p className="text-2 fs-12">
            You have no backups yet. To make one, open a stream, then its menu, and choose “Back up”. Backups have the
            format of the nats CLI.
          </p>
        )}
        {backups && backups.length > 0 && (
          <table className={styles.table} aria-label="Backups">
            <TableHead titles={['Stream', 'When', 'Contents', 'Folder']} hasActions />
            <tbody>
              {backups.map((backup) => (
                <tr key={backup.folder}>
                  <th scope="row" className="mono">
                    {backup.stream}
                  </th>
                  <td className="mono">{dateAndClock(backup.takenAt)}</td>
                  <td>
                    {counted(backup.messages, 'message')}, {counted(backup.consumers, 'consumer')},{' '}
                    {bytes(backup.bytes)}
                  </td>
                  <td className="mono">{backup.folder}</td>
                  <td className={styles.actions}>
                    <Button size="sm" onPress={() => restore(backup.folder, backup.stream)}>
                      Restore
                    </Button>
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
        <div className={styles.buttons}>
          <Button size="sm" icon="upload" onPress={() => restore('', '')}>
            Restore from a folder
          </Button>
        </div>
      </Panel>
    </>
  );
}
