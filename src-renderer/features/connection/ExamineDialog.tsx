import { useState } from 'react';
import type { Connection } from '#basics/nats/connection.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { DiagnosisView } from './DiagnosisView.tsx';
import { EnterSecret, neededSecret } from './secret-dialog.tsx';

/** Opens a dialog that immediately tests a connection and shows the result. */
export function examineConnection({ id, label }: Pick<Connection, 'id' | 'label'>): void {
  openDialog((close) => <ExamineDialog id={id} label={label} onClose={close} />);
}

function ExamineDialog({ id, label, onClose }: Pick<Connection, 'id' | 'label'> & { onClose: () => void }) {
  const [round, setRound] = useState(1);
  const { answer, error, isCurrent } = useAnswer('connection.examine', { id }, { again: round });
  const secret = neededSecret(error);
  return (
    <Dialog
      onClose={onClose}
      title={`Test of ${label}`}
      icon="plug"
      size="lg"
      leave="Close"
      footer={
        <Button size="lg" icon="restart" busy={!isCurrent} onPress={() => setRound(round + 1)}>
          Test again
        </Button>
      }
    >
      {!isCurrent && (
        <p role="status" className="line">
          <Icon name="waiting-arc" size={14} />
          Jetlab tests each step. This takes at most 5 seconds.
        </p>
      )}
      {isCurrent && answer && <DiagnosisView diagnosis={answer} />}
      {isCurrent && error && (
        <ErrorNote
          error={error}
          actions={secret !== null && <EnterSecret connection={{ id, label }} secret={secret} />}
        />
      )}
    </Dialog>
  );
}
