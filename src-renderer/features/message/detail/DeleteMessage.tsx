import type { StreamFacts } from '#features/message/model/message.ts';
import { useCall } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { count } from '#renderer/ui/figures.ts';
import { HoldButton } from '#renderer/ui/HoldButton.tsx';
import { Popover } from '#renderer/ui/Popover.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import styles from '../messages.module.css';

interface DeleteMessageProps {
  facts: StreamFacts;
  seq: number;
  onRemoved: () => void;
}

const keptLabels = {
  sealed: 'You cannot delete messages: the stream is sealed.',
  deny_delete: 'You cannot delete messages: the stream has deny_delete set.',
  mirror: 'You cannot delete messages here: this stream is a mirror of another stream.',
};

/**
 * The control that deletes one message, and optionally overwrites the message's bytes on disk. The user must hold a
 * button down to confirm, because this cannot be undone.
 */
export function DeleteMessage({ facts, seq, onRemoved }: DeleteMessageProps) {
  const remove = useCall('message.remove');
  const run = async (secure: boolean, close: () => void) => {
    const done = await remove.call({ stream: facts.stream, seq, secure });
    if (done === undefined) return;
    close();
    toast({ tone: 'plain', icon: 'trash', title: `Message ${count(seq)} deleted${secure ? ' and overwritten' : ''}` });
    onRemoved();
  };
  return (
    <Popover
      label={`Delete message ${count(seq)}`}
      placement="bottom end"
      className={styles.columns}
      trigger={
        <Button size="sm" variant="danger" icon="hold">
          Delete
        </Button>
      }
    >
      {(close) =>
        facts.keeps ? (
          <p>{keptLabels[facts.keeps]}</p>
        ) : (
          <>
            <p>
              This deletes message {count(seq)} from all replicas. You cannot undo this. Consumers that have not
              received the message yet will not receive it.
            </p>
            <HoldButton label="Delete" hint={`delete message ${count(seq)}`} onHeld={() => run(false, close)} />
            <HoldButton
              label="Delete and overwrite"
              hint={`delete message ${count(seq)} and overwrite its bytes on disk`}
              onHeld={() => run(true, close)}
            />
            <p className={styles.caption}>
              “Delete and overwrite” takes longer: it also replaces the message’s bytes on the disk of every replica.
            </p>
            {remove.error && <ErrorNote error={remove.error} />}
          </>
        )
      }
    </Popover>
  );
}
