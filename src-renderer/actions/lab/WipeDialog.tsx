import { useEffect, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { NodeName, WipePreview } from '#broker/cluster/lab/model/node.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { bytes, count, counted } from '#renderer/ui/figures.ts';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import styles from './WipeDialog.module.css';

interface WipeDialogProps {
  node: NodeName;
  host: HostClient;
  onClose: () => void;
}

/**
 * The dialog for wiping a node's data. It lists what is deleted and what the other nodes keep. The user confirms by
 * typing the node's name.
 */
export function WipeDialog({ node, host, onClose }: WipeDialogProps) {
  const [preview, setPreview] = useState<WipePreview | null>(null);
  const [failure, setFailure] = useState<ErrorData | null>(null);
  useEffect(() => {
    host.call('node.previewWipe', { node }).then(setPreview, (error: unknown) => {
      setFailure(toErrorData(error, 'node.previewWipe'));
    });
  }, [host, node]);

  const wipe = async (confirm: string) => {
    const lost = await host.call('node.wipe', { node, confirm });
    toast({ tone: 'plain', icon: 'trash', title: `Storage of ${node} wiped`, text: `${bytes(lost.bytes)} removed.` });
  };
  return (
    <ConfirmDialog
      title={`Wipe storage of ${node}`}
      word={node}
      confirmLabel={`Wipe ${node}`}
      onConfirm={wipe}
      explain={(thrown) => toErrorData(thrown, 'node.wipe')}
      isReady={preview !== null}
      onClose={onClose}
    >
      {failure && <ErrorNote error={failure} />}
      {!preview && !failure && <Skeleton width="70%" />}
      {preview && <Losses preview={preview} />}
    </ConfirmDialog>
  );
}

function Losses({ preview }: { preview: WipePreview }) {
  const gone = preview.streams.filter((stream) => stream.keptBy.length === 0);
  return (
    <>
      <p>
        {bytes(preview.bytes)} in {counted(preview.files, 'file')} on {preview.node} will be deleted. You cannot undo
        this.
        {gone.length > 0 && (
          <b>
            {' '}
            {counted(gone.length, 'stream')} {gone.length === 1 ? 'has' : 'have'} no other replica and will be lost.
          </b>
        )}
      </p>
      {preview.streams.length > 0 && (
        <table className={styles.table}>
          <thead>
            <tr>
              <th>Stream</th>
              <th className={styles.number}>Messages at the last poll</th>
              <th className={styles.number}>Bytes</th>
              <th>Kept by</th>
            </tr>
          </thead>
          <tbody>
            {preview.streams.map((stream) => (
              <tr key={stream.name}>
                <td className="mono">{stream.name}</td>
                <td className={styles.number}>{count(stream.messages)}</td>
                <td className={styles.number}>{bytes(stream.bytes)}</td>
                <td className={stream.keptBy.length === 0 ? 'text-down fw-medium' : undefined}>
                  {stream.keptBy.length === 0 ? 'no other node: lost' : stream.keptBy.join(' ')}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </>
  );
}
