import { useEffect, useRef } from 'react';
import { describeRepeats } from '#features/stream/model/restored.ts';
import type { Transfer } from '#features/stream/model/stream.ts';
import { useCall, useTopic } from '#renderer/host/index.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { Meter } from '#renderer/ui/Meter.tsx';
import { Panel } from '#renderer/ui/Panel.tsx';
import { newlyEnded, describeTransfer } from './format-transfer.ts';
import styles from './SnapshotsScreen.module.css';

/** Running and recent backups and restores with their progress. The user can cancel a running one. */
export function Transfers({ stream }: { stream?: string }) {
  const all = useTopic('stream.transfers', null);
  const transfers = all?.filter((item) => stream === undefined || item.stream === stream) ?? [];
  const cancel = useCall('stream.cancelTransfer');
  const before = useRef<readonly Transfer[]>([]);
  useEffect(() => {
    for (const item of newlyEnded(before.current, all ?? [])) announce(describeTransfer(item).text);
    before.current = all ?? [];
  }, [all]);
  if (transfers.length === 0) return null;
  return (
    <Panel title="Backups and restores">
      <ul>
        {transfers.map((transfer) => {
          const { share, figure } = describeTransfer(transfer);
          return (
            <li key={transfer.id} className={styles.transfer}>
              <span className={styles.what}>
                {transfer.kind === 'backup' ? 'Backup of' : 'Restore of'} <b className="mono">{transfer.stream}</b>
              </span>
              {transfer.state.at === 'running' && (
                <>
                  <span className={styles.meter}>
                    <Meter label={`Progress of ${transfer.stream}`} share={share} text={figure} />
                  </span>
                  <span className="text-2 mono">{figure}</span>
                  <Button size="sm" onPress={() => void cancel.call({ id: transfer.id })}>
                    Cancel
                  </Button>
                </>
              )}
              {transfer.state.at === 'done' && (
                <>
                  <Chip kind={transfer.state.repeats ? 'late' : 'ok'}>{figure}</Chip>
                  {transfer.state.repeats && <span>{describeRepeats(transfer.state.repeats).join(' ')}</span>}
                </>
              )}
              {transfer.state.at === 'cancelled' && <Chip icon="close">Cancelled</Chip>}
              {transfer.state.at === 'failed' && (
                <>
                  <Chip kind="down">Failed</Chip>
                  <span>
                    {transfer.state.message} {transfer.state.help}
                  </span>
                </>
              )}
            </li>
          );
        })}
      </ul>
    </Panel>
  );
}
