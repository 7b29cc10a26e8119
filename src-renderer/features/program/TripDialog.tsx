import { useState } from 'react';
import { REFUSAL_LABELS } from '#broker/cluster/fault/model/format-trip.ts';
import { Refusal, Trip, type TripKind } from '#broker/cluster/fault/model/trip.ts';
import { writeFaultCommand } from '#features/fault/model/fault-command.ts';
import { useCall } from '#renderer/host/index.ts';
import { commandHere } from '#renderer/state/command-target.ts';
import { useFaultBound } from '#renderer/state/fault-bound.ts';
import { useWorld } from '#renderer/state/world.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Code } from '#renderer/ui/Code.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { TRIP_LABELS } from './trip-choices.ts';
import '#basics/errors/problem-texts.ts';

const KINDS = Object.entries(TRIP_LABELS).map(([id, { label, of }]) => ({
  id: id as TripKind,
  label: `${of}: ${label.toLowerCase()}`,
}));
const REFUSALS = Refusal.options.map((id) => ({ id, label: REFUSAL_LABELS[id] }));

/** The dialog that sets up a trip with custom values: how many messages, on which subject or consumer, and how late. */
export function TripDialog({ program, onClose }: { program: string; onClose: () => void }) {
  const [kind, setKind] = useState<TripKind>('program.lose-publish');
  const [how, setHow] = useState<Refusal>('no-responders');
  const [texts, setTexts] = useState({ count: '', subject: '', consumer: '', delayMs: '' });
  const boundMs = useFaultBound((state) => state.boundMs);
  const world = useWorld();
  const inject = useCall('fault.inject');
  const usual: Record<string, unknown> = Trip.parse({ kind, program, consumer: 'any' });
  const given = (name: keyof typeof texts) => texts[name].trim() || undefined;
  const figure = (name: 'count' | 'delayMs') => given(name) && Number(given(name));
  const read = Trip.safeParse({
    kind,
    program,
    how,
    count: figure('count'),
    delayMs: figure('delayMs'),
    subject: given('subject'),
    consumer: given('consumer'),
  });
  const field = (name: keyof typeof texts, label: string, placeholder: string, unit?: string) =>
    (name === 'subject' || name in usual) && (
      <Field label={label} error={read.error?.issues.find(({ path }) => path[0] === name)?.message ?? null}>
        {(ids) => (
          <Input
            {...ids}
            mono
            unit={unit}
            placeholder={placeholder}
            value={texts[name]}
            onChange={(text) => setTexts({ ...texts, [name]: text })}
          />
        )}
      </Field>
    );
  const command = read.success && commandHere(world, writeFaultCommand(read.data, { boundMs }));
  const set = async () => {
    if (read.success && (await inject.call({ recipe: read.data, boundMs }))) onClose();
  };
  return (
    <Dialog
      title={`Trip messages of ${program}`}
      icon="bolt"
      size="lg"
      onClose={onClose}
      leave="Cancel"
      footer={
        <Button size="lg" variant="primary" busy={inject.isBusy} isDisabled={!read.success} onPress={set}>
          Set the fault
        </Button>
      }
    >
      <Field label="Fault">
        {(ids) => <Select {...ids} label="Fault" options={KINDS} value={kind} onChange={setKind} />}
      </Field>
      {'how' in usual && (
        <Field label="Refuse with">
          {(ids) => <Select {...ids} label="Refuse with" options={REFUSALS} value={how} onChange={setHow} />}
        </Field>
      )}
      {field('count', 'How many messages', '1')}
      {field('delayMs', 'Delay', String(usual['delayMs']), 'ms')}
      {field('subject', 'Only on the subject', 'any')}
      {field('consumer', 'Only of the consumer', 'any')}
      {command && <Code label="Command" text={command} />}
      {inject.error && <ErrorNote error={inject.error} />}
    </Dialog>
  );
}
