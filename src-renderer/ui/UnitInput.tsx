import { useState } from 'react';
import { Icon } from './Icon.tsx';
import { Input } from './Input.tsx';
import { hasUnit, readTyped, writeValue, type Unit, type WrittenValue } from './unit-value.ts';
import styles from './UnitInput.module.css';

interface UnitInputProps {
  /** The accessible name of the unit selector: "Unit of max age". */
  label: string;
  value: number;
  /**
   * What an empty field means: it stands for `value`, and shows `word` as its placeholder. If this prop is `null`, the
   * field must not be empty.
   */
  none?: { value: number; word: string } | null;
  units: readonly Unit[];
  /** The initial unit of an empty field. */
  preferred?: string;
  onChange: (value: number) => void;
  /** Called with an error for invalid input, and with `null` when the input is valid again. */
  onUnreadable?: (text: string | null) => void;
  /** Parses a text that includes its unit, such as `7d` or `20GiB`. Throws `invalid-config` with the reason. */
  parse?: (text: string) => number;
  onBlur?: () => void;
  isDisabled?: boolean;
  size?: 'sm' | 'md';
  /** The accessible name, for a field without a label. */
  'aria-label'?: string;
  'aria-labelledby'?: string;
  'aria-describedby'?: string;
  'aria-invalid'?: boolean;
}

interface Typed extends WrittenValue {
  /**
   * The value parsed from the typed text. If the `value` prop changes to something else, the typed text is replaced.
   */
  value: number;
}

/**
 * A number field with a built-in unit selector. If `parse` is given, the user can also type the unit: `7d`, `20GiB`.
 */
export function UnitInput({
  label,
  value,
  none = null,
  units,
  preferred,
  onChange,
  onUnreadable,
  parse,
  onBlur,
  isDisabled = false,
  size = 'md',
  ...ids
}: UnitInputProps) {
  const empty = none?.value ?? null;
  const [typed, setTyped] = useState<Typed>(() => ({ value, ...writeValue(value, empty, units, preferred) }));
  const shown = Object.is(typed.value, value) ? typed : { value, ...writeValue(value, empty, units, preferred) };
  const unit = units.find((unit) => unit.id === shown.unit);

  const take = (next: WrittenValue) => {
    const { read, problem } = readTyped(next, empty, units, parse);
    onUnreadable?.(problem);
    setTyped({ ...next, value: read ?? value });
    if (read !== null && read !== value) onChange(read);
  };
  const tidy = () => {
    // On blur, move a typed unit into the unit selector: `7d` becomes `7` with days selected.
    if (hasUnit(shown.text) && readTyped(shown, empty, units, parse).read !== null)
      setTyped({ value, ...writeValue(value, empty, units, preferred) });
    onBlur?.();
  };

  return (
    <Input
      {...ids}
      mono
      size={size}
      inputMode="decimal"
      disabled={isDisabled}
      placeholder={none?.word}
      value={shown.text}
      onChange={(text) => take({ text, unit: shown.unit })}
      onBlur={tidy}
      unit={
        units.length > 1 ? (
          <span className={styles.unit}>
            <select
              aria-label={label}
              value={shown.unit}
              disabled={isDisabled}
              className={styles.select}
              onChange={(event) => take({ text: shown.text, unit: event.target.value })}
            >
              {units.map((unit) => (
                <option key={unit.id} value={unit.id}>
                  {unit.label}
                </option>
              ))}
            </select>
            <Icon name="chevron-down" size={12} />
          </span>
        ) : (
          unit?.label
        )
      }
    />
  );
}
