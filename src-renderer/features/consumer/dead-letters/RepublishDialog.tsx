import { useRef, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { PublishResult } from '#features/message/model/publish.ts';
import { resultNote } from '#renderer/features/message/publish/index.ts';
import { useAnswer, useHost } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { PlanWarnings } from './PlanWarnings.tsx';

interface RepublishDialogProps {
  /** The stream and consumer whose dead letters are published again; `null` means all. */
  of: { stream: string | null; consumer: string | null };
  onClose: () => void;
}

/**
 * Publishes all dead letters of the selected stream or consumer again, oldest first. Stops at the first one that the
 * server does not store.
 */
export function RepublishDialog({ of, onClose }: RepublishDialogProps) {
  const host = useHost();
  const { answer: plan, error: unplanned } = useAnswer('deadLetters.plan', { ...of, seqs: null, subject: null });
  const [done, setDone] = useState<number | null>(null);
  const [failed, setFailed] = useState<ErrorData | null>(null);
  const [refused, setRefused] = useState<PublishResult | null>(null);
  const isClosed = useRef(false);
  const close = () => {
    isClosed.current = true;
    onClose();
  };
  const todo = plan?.messages ?? [];
  const publish = async () => {
    try {
      for (const [at, { advisorySeq, moreAdvisories, removeMessage }] of todo.entries()) {
        if (isClosed.current) return;
        setDone(at);
        const asked = { advisorySeq, moreAdvisories, removeMessage, removeAdvisory: true, draft: null };
        const { result } = await host.call('deadLetters.republish', asked);
        if (result.at !== 'acked') {
          setRefused(result);
          return;
        }
      }
      toast({ tone: 'plain', icon: 'check', title: `Published ${counted(todo.length, 'message')} again` });
      close();
    } catch (thrown) {
      setFailed(toErrorData(thrown, 'deadLetters.republish'));
    }
  };
  const error = failed ?? unplanned;
  const isOver = error !== null || refused !== null;
  return (
    <Dialog
      title="Publish dead letters again"
      icon="send"
      onClose={close}
      footer={
        <Button
          variant="primary"
          size="lg"
          icon="send"
          busy={done !== null && !isOver}
          isDisabled={isOver || todo.length === 0}
          onPress={() => void publish()}
        >
          {plan === null ? 'Publish again' : `Publish ${counted(todo.length, 'message')} again`}
        </Button>
      }
    >
      <p>Each is stored as a new message, oldest first. In a work queue the old one is deleted after the ack.</p>
      {plan === null && error === null && <Skeleton height={48} />}
      {plan && <PlanWarnings plan={plan} />}
      {plan && plan.later > 0 && (
        <p>These are the oldest. {counted(plan.later, 'newer notice')} can follow afterwards.</p>
      )}
      {done !== null && (
        <p role="status">
          {count(done)} of {count(todo.length)} published again
        </p>
      )}
      {refused && <Note {...resultNote(refused)}>{resultNote(refused).text}</Note>}
      {error && <ErrorNote error={error} />}
    </Dialog>
  );
}
