import { useState } from 'react';
import { METHOD_LABELS } from '#features/design/model/partition/format.ts';
import {
  MAX_PARTITIONS,
  MAX_WORK_MS,
  MAX_WORKERS,
  PARTITION_METHODS,
  USUAL_WORK_MS,
  USUAL_WORKERS,
  type PartitionPlan,
  type PartitionChoices,
} from '#features/design/model/partition/propose.ts';
import { Field } from '#renderer/ui/Field.tsx';
import { count } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import styles from './Partition.module.css';

interface ChoicesFormProps {
  keys: readonly string[];
  choices: PartitionChoices;
  plan: PartitionPlan | null;
  onChange: (choices: PartitionChoices) => void;
}

/** The form with the partitioning options. An empty field shows the value that Jetlab chose. */
export function ChoicesForm({ keys, choices, plan, onChange }: ChoicesFormProps) {
  const change = (part: PartitionChoices) => onChange({ ...choices, ...part });
  return (
    <div className={styles.form}>
      <Field label="Keep the order of each">
        {() => (
          <Select
            label="Key"
            mono
            className={styles.key}
            options={keys.map((id) => ({ id, label: `{${id}}` }))}
            value={plan?.key ?? choices.key ?? keys[0] ?? null}
            onChange={(key) => change({ key, way: undefined })}
          />
        )}
      </Field>
      <CountField
        label="Workers"
        max={MAX_WORKERS}
        usual={plan?.workers ?? USUAL_WORKERS}
        onChange={(workers) => change({ workers })}
      />
      <CountField
        label="One message takes"
        unit="ms"
        max={MAX_WORK_MS}
        usual={USUAL_WORK_MS}
        onChange={(workMs) => change({ workMs })}
      />
      <CountField
        label="Partitions"
        max={MAX_PARTITIONS}
        usual={plan?.partitions}
        onChange={(partitions) => change({ partitions })}
      />
      <Field label="Way">
        {() => (
          <Segmented
            label="Way"
            options={PARTITION_METHODS.map((id) => ({
              id,
              label: METHOD_LABELS[id].title,
              isDisabled: plan !== null && !plan.ways.includes(id),
            }))}
            value={plan?.way ?? choices.way ?? null}
            onChange={(method) => change({ way: method })}
          />
        )}
      </Field>
    </div>
  );
}

interface CountFieldProps {
  label: string;
  unit?: string;
  max: number;
  /** The value that applies while the field is empty. */
  usual: number | undefined;
  onChange: (value: number | undefined) => void;
}

function CountField({ label, unit, max, usual, onChange }: CountFieldProps) {
  const [text, setText] = useState('');
  const read = (typed: string) => {
    const value = Number(typed);
    return Number.isInteger(value) && value >= 1 && value <= max ? value : undefined;
  };
  const isWrong = text.trim() !== '' && read(text) === undefined;
  return (
    <Field label={label} error={isWrong ? `A whole number from 1 to ${count(max)}` : null}>
      {(ids) => (
        <Input
          {...ids}
          className={styles.count}
          inputMode="numeric"
          unit={unit}
          placeholder={String(usual ?? '')}
          value={text}
          onChange={(typed) => {
            setText(typed);
            onChange(read(typed));
          }}
        />
      )}
    </Field>
  );
}
