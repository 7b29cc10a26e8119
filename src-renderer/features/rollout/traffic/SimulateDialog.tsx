import { useState } from 'react';
import type { Design } from '#features/design/model/document.ts';
import { saver } from '#renderer/features/design/document/design-saver.ts';
import styles from '#renderer/features/design/map/BranchDialogs.module.css';
import { FormFoot } from '#renderer/features/design/parts/FormFoot.tsx';
import { useLive } from '#renderer/features/design/view/live-state.ts';
import { useCall } from '#renderer/host/index.ts';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { toast } from '#renderer/ui/toasts.ts';

interface SimulateDialogProps {
  id: string;
  design: Design;
  onClose: () => void;
}

/** Publishes example messages at the planned rates, to try streams and consumers before the real services exist. */
export function SimulateDialog({ id, design, onClose }: SimulateDialogProps) {
  const [factor, setFactor] = useState('1');
  const [seconds, setSeconds] = useState('300');
  const call = useCall('design.simulate');
  const rated = design.subjects.filter((subject) => (subject.rate ?? 0) > 0);
  const rate = rated.reduce((sum, item) => sum + (item.rate ?? 0), 0);
  const times = Number(factor);
  const length = Number(seconds);
  const isTimes = times > 0 && times <= 1_000;
  const isLength = Number.isInteger(length) && length >= 1 && length <= 86_400;
  const start = async () => {
    if (!isTimes || !isLength) return;
    await saver.flush();
    if ((await call.call({ design: { id }, factor: times, seconds: length })) === undefined) return;
    useLive.setState({ isTrafficOn: true });
    onClose();
    toast({
      tone: 'plain',
      icon: 'play',
      title: 'Simulation started',
      text: `Jetlab publishes ${count(Math.round(rate * times))} messages per second on ${counted(rated.length, 'subject')}.`,
    });
  };
  return (
    <Dialog onClose={onClose} title="Simulate load from the plan" icon="play">
      <form
        className="stack"
        onSubmit={(event) => {
          event.preventDefault();
          void start();
        }}
      >
        {call.error && <ErrorNote error={call.error} />}
        <p className={styles.result}>
          {rated.length === 0
            ? 'First set a rate for some subjects, in the table or in the inspector.'
            : `Jetlab publishes example messages on ${counted(rated.length, 'subject')}, ${count(Math.round(rate))} per second in total.`}
        </p>
        <Field label="Rate multiplier" error={isTimes ? null : 'Enter a number above 0, up to 1,000.'}>
          {(ids) => <Input {...ids} mono autoFocus unit="×" value={factor} onChange={setFactor} />}
        </Field>
        <Field label="Duration" error={isLength ? null : 'Enter 1 to 86,400 seconds.'}>
          {(ids) => <Input {...ids} mono unit="s" value={seconds} onChange={setSeconds} />}
        </Field>
        <FormFoot onLeave={onClose} submit="Start publishing" busy={call.isBusy} isDisabled={rated.length === 0} />
      </form>
    </Dialog>
  );
}
