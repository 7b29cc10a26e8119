import type { Design } from '#features/design/model/document.ts';
import { environmentNames } from '#features/design/model/environment.ts';
import { Select } from '#renderer/ui/Select.tsx';
import styles from './EnvironmentSelect.module.css';

interface EnvironmentSelectProps {
  design: Design;
  /** The environment's name; `null` for the values that all environments share. */
  value: string | null;
  onChange: (value: string | null) => void;
}

/** Selects the environment whose values apply. */
export function EnvironmentSelect({ design, value, onChange }: EnvironmentSelectProps) {
  const all = [null, ...environmentNames(design)];
  return (
    <Select
      label="Environment"
      className={styles.select}
      options={all.map((name, at) => ({
        id: String(at),
        label: name === null ? 'Common values' : `Values of ${name}`,
      }))}
      value={String(all.indexOf(value))}
      onChange={(at) => onChange(all[Number(at)] ?? null)}
    />
  );
}
