import { useState, type ReactNode } from 'react';
import type { TraceStart } from '#broker/observe/trace/model/trace.ts';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { TraceExports } from './TraceExports.tsx';
import styles from './TraceView.module.css';
import { TraceView } from './TraceView.tsx';
import { useTrace } from './use-trace.ts';

interface TraceDialogProps {
  start: TraceStart;
  onClose: () => void;
  /** What the screen knows beyond the trace. */
  children?: ReactNode;
}

/** A trace over a screen that must stay open. */
export function TraceDialog({ start, onClose, children }: TraceDialogProps) {
  const { trace, refusal } = useTrace(start);
  const [selected, select] = useState<string | null>(null);
  return (
    <Dialog
      title={`Trace of ${trace?.title ?? 'the message'}`}
      icon="trace"
      size="xl"
      leave="Close"
      onClose={onClose}
      footer={trace && <TraceExports trace={trace} size="lg" />}
    >
      {children}
      {trace !== null && (
        <div className={styles.inDialog}>
          <TraceView trace={trace} selected={selected} onSelect={select} />
        </div>
      )}
      {trace === null && refusal !== null && (
        <Note kind="late" title={refusal.message}>
          {refusal.help}
        </Note>
      )}
    </Dialog>
  );
}
