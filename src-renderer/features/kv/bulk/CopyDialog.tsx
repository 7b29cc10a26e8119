import { useState } from 'react';
import type { KvExisting, KvImportPlan } from '#features/kv/model/kv-bulk.ts';
import { useHost, useTopic, useWork } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import type { Chosen } from '../keys/chosen-of.ts';
import styles from './bulk.module.css';
import { PlanView } from './PlanView.tsx';

interface CopyDialogProps {
  from: string;
  /** The keys to copy, and their number. `count` is `null` for the whole bucket. */
  chosen: Chosen & { count: number | null };
  onClose: () => void;
}

/** Copies or moves keys to another bucket, or to another prefix in the same one. */
export function CopyDialog({ from, chosen, onClose }: CopyDialogProps) {
  const host = useHost();
  const buckets = useTopic('kv.buckets', null) ?? [];
  const targets = buckets.filter(({ config }) => config.mirror === null).map(({ config }) => config.bucket);
  const [to, setTo] = useState<string | null>(targets.find((target) => target !== from) ?? null);
  const [strip, setStrip] = useState('');
  const [prefix, setPrefix] = useState('');
  const [existing, setExisting] = useState<KvExisting>('keep');
  const [move, setMove] = useState(false);
  const [plan, setPlan] = useState<KvImportPlan | null>(null);
  const { isBusy, error, run } = useWork('kv.copy');
  const input = {
    from,
    to: to ?? '',
    strip,
    prefix,
    existing,
    move,
    chosen: { keys: chosen.keys ?? [], patterns: chosen.patterns ?? [] },
  };
  const changed = <T,>(set: (value: T) => void) =>
    function change(value: T) {
      set(value);
      setPlan(null);
    };
  const writes = plan ? plan.counts.create + plan.counts.overwrite : 0;
  return (
    <Dialog
      onClose={onClose}
      title={`Copy ${chosen.count === null ? 'all keys' : counted(chosen.count, 'key')} of ${from}`}
      icon="copy"
      size="lg"
      footer={
        <>
          <Button
            size="lg"
            data-step
            isDisabled={to === null}
            busy={isBusy && plan === null}
            onPress={() => void run(async () => setPlan(await host.call('kv.planCopy', input)))}
          >
            Dry run
          </Button>
          <Button
            size="lg"
            variant="primary"
            isDisabled={plan === null || writes === 0}
            onPress={() =>
              void run(async () => {
                await host.call('kv.copy', input);
                onClose();
              })
            }
          >
            {move ? 'Move keys' : 'Copy keys'}
          </Button>
        </>
      }
    >
      <div className={styles.two}>
        <Field label="Target bucket">
          {(ids) => (
            <Select
              {...ids}
              label="Target bucket"
              mono
              options={targets.map((target) => ({ id: target, label: target }))}
              value={to}
              onChange={changed(setTo)}
            />
          )}
        </Field>
        <Field label="Existing keys">
          {() => (
            <Segmented
              label="Existing keys"
              size="sm"
              value={existing}
              onChange={changed(setExisting)}
              options={[
                { id: 'keep', label: 'Keep' },
                { id: 'overwrite', label: 'Overwrite' },
                { id: 'fail', label: 'Refuse' },
              ]}
            />
          )}
        </Field>
        <Field label="Remove prefix" help="For example vehicle.">
          {(ids) => <Input {...ids} mono value={strip} onChange={changed(setStrip)} />}
        </Field>
        <Field label="Add prefix" help="For example archive.2026.">
          {(ids) => <Input {...ids} mono value={prefix} onChange={changed(setPrefix)} />}
        </Field>
      </div>
      <Checkbox isOn={move} onChange={changed(setMove)}>
        Move: delete each original key after its copy is acked, unless somebody has changed it
      </Checkbox>
      {error && <ErrorNote error={error} />}
      {plan && <PlanView plan={plan} />}
    </Dialog>
  );
}
