import { useState } from 'react';
import type { InputOf } from '#features/contracts.ts';
import { useAnswer, useHost, useTopic, useWork } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { count } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { InterestLossNote } from '../InterestLossNote.tsx';
import { readReset } from './read-reset.ts';

type To = InputOf<'consumer.reset'>['to'];

interface ResetDialogProps {
  stream: string;
  consumer: string;
  onReset: (to: To) => Promise<{ sequence: number }>;
  onClose: () => void;
}

const positions = [
  { id: 'first', label: 'First message' },
  { id: 'sequence', label: 'Sequence' },
  { id: 'time', label: 'Time' },
] as const;

/** The dialog for resetting a consumer. It asks at which position in the stream the consumer should continue. */
export function ResetDialog({ stream, consumer, onReset, onClose }: ResetDialogProps) {
  const host = useHost();
  const [at, setAt] = useState<To['at']>('first');
  const [sequence, setSequence] = useState('');
  const [time, setTime] = useState('');
  const { isBusy, error, run } = useWork('consumer.reset');
  const lastSeq = useTopic('stream.list', null)?.find(({ name, untold }) => name === stream && !untold)?.last_seq;
  const read = readReset(at, sequence, time, lastSeq);
  const change = 'to' in read ? ({ kind: 'reset', name: consumer, to: read.to } as const) : null;
  const asked = change === null ? undefined : { stream, change };
  const check = useAnswer('consumer.losses', asked, { quietMs: 250 });
  const reset = (to: To) =>
    run(async () => {
      // The user can be faster than the check, and must see a loss before the reset.
      if (asked && !check.isCurrent && (await host.call('consumer.losses', asked)) !== null) return;
      const done = await onReset(to);
      toast({
        tone: 'plain',
        icon: 'restart',
        title: `${consumer} was reset`,
        text: `It continues from sequence ${count(done.sequence)}.`,
      });
      onClose();
    });
  return (
    <Dialog
      onClose={onClose}
      title={`Reset ${consumer}`}
      icon="restart"
      footer={
        <Button
          size="lg"
          variant="primary"
          busy={isBusy}
          isDisabled={'error' in read}
          onPress={() => void ('to' in read && reset(read.to))}
        >
          Reset {consumer}
        </Button>
      }
    >
      <Note kind="late">
        The consumer delivers every stored message from this position on again, even if it was acked. It also delivers
        messages in flight again.
      </Note>
      <Field label="Continue from">
        {() => <Segmented label="Continue from" options={positions} value={at} onChange={setAt} />}
      </Field>
      {at === 'sequence' && (
        <Field label="Sequence" error={sequence === '' || !('error' in read) ? null : read.error}>
          {(ids) => (
            <Input {...ids} mono autoFocus inputMode="numeric" icon="hash" value={sequence} onChange={setSequence} />
          )}
        </Field>
      )}
      {at === 'time' && (
        <Field label="First message stored at or after" error={time === '' || !('error' in read) ? null : read.error}>
          {(ids) => <Input {...ids} mono autoFocus type="datetime-local" step={1} value={time} onChange={setTime} />}
        </Field>
      )}
      {change && check.isCurrent && <InterestLossNote stream={stream} change={change} check={check} />}
      {error && <ErrorNote error={error} />}
    </Dialog>
  );
}
