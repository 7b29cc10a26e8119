import type { FieldUnit } from '#basics/nats/config-field.ts';
import { formatChoice } from '#features/config/model/format-choice.ts';
import type { FieldIds } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { UnitInput } from '#renderer/ui/UnitInput.tsx';
import { numberUnits } from '../units.ts';
import { LinesInput } from './LinesInput.tsx';
import { MetadataInput } from './MetadataInput.tsx';
import { TimeInput } from './TimeInput.tsx';

/**
 * What an input control needs to know about its value, which is either a configuration field or a property of an object
 * field.
 */
export interface ControlSpec {
  name: string;
  label: string;
  unit: FieldUnit;
  default?: unknown;
  unlimited?: number;
  choices?: readonly { value: string; doc: string }[];
  placeholder?: string | undefined;
}

interface FieldControlProps {
  spec: ControlSpec;
  value: unknown;
  onChange: (value: unknown) => void;
  onUnreadable: (text: string | null) => void;
  onBlur: () => void;
  ids: FieldIds;
  isDisabled?: boolean;
  autoFocus?: boolean;
}

/**
 * Renders the input control that fits a value's type, such as a duration or a switch. Objects are edited by
 * ObjectEditor instead.
 */
export function FieldControl({
  spec,
  value,
  onChange,
  onUnreadable,
  onBlur,
  ids,
  isDisabled = false,
  autoFocus = false,
}: FieldControlProps) {
  const numbers = numberUnits(spec.unit, spec.name);
  if (numbers) {
    const none = spec.unlimited ?? (spec.default === null || spec.default === undefined ? 0 : null);
    const fallback = typeof spec.default === 'number' ? spec.default : (none ?? 0);
    return (
      <UnitInput
        {...ids}
        label={`Unit of ${spec.label.toLowerCase()}`}
        value={typeof value === 'number' ? normal(value, none) : fallback}
        none={none === null ? null : { value: none, word: formatNone(spec) }}
        units={numbers.units}
        preferred={numbers.preferred}
        {...(numbers.parse ? { parse: numbers.parse } : {})}
        onChange={(next) => onChange(next)}
        onUnreadable={onUnreadable}
        onBlur={onBlur}
        isDisabled={isDisabled}
      />
    );
  }
  const text = typeof value === 'string' ? value : '';
  switch (spec.unit) {
    case 'switch': {
      const isOn = value === true;
      return (
        <Switch
          isOn={isOn}
          onChange={(next) => onChange(next)}
          isDisabled={isDisabled}
          aria-labelledby={ids['aria-labelledby']}
          aria-describedby={ids['aria-describedby']}
        >
          {isOn ? 'On' : 'Off'}
        </Switch>
      );
    }
    case 'choice': {
      const options = (spec.choices ?? []).map(({ value: id }) => ({ id, label: formatChoice(spec.name, id) }));
      const chosen = text || String(spec.default ?? '');
      if (options.length <= 3 && options.every((option) => option.label.length < 16))
        return (
          <Segmented label={spec.label} options={options} value={chosen} onChange={onChange} isDisabled={isDisabled} />
        );
      return (
        <Select
          {...ids}
          label={spec.label}
          options={options}
          value={chosen}
          onChange={onChange}
          isDisabled={isDisabled}
        />
      );
    }
    case 'subjects':
    case 'texts':
      return (
        <LinesInput
          {...ids}
          value={Array.isArray(value) ? value.filter((item) => typeof item === 'string') : []}
          placeholder={spec.placeholder}
          onChange={onChange}
          onBlur={onBlur}
          disabled={isDisabled}
          autoFocus={autoFocus}
        />
      );
    case 'time':
      return (
        <TimeInput
          {...ids}
          value={text}
          onChange={onChange}
          onUnreadable={onUnreadable}
          onBlur={onBlur}
          disabled={isDisabled}
        />
      );
    case 'metadata':
      return <MetadataInput value={value} onChange={onChange} />;
    default: {
      const isName = spec.unit === 'subject' || spec.name.endsWith('name');
      return (
        <Input
          {...ids}
          mono={isName}
          value={text}
          placeholder={spec.placeholder}
          onChange={(next) => onChange(next)}
          onBlur={() => {
            if (isName && text !== text.trim()) onChange(text.trim());
            onBlur();
          }}
          disabled={isDisabled}
          autoFocus={autoFocus}
        />
      );
    }
  }
}

/** Normalizes a limit of 0 to -1, because the server treats both as unlimited. */
function normal(value: number, none: number | null): number {
  return none === -1 && value === 0 ? -1 : value;
}

function formatNone({ unlimited, unit }: ControlSpec): string {
  if (unlimited !== undefined) return 'no limit';
  return unit === 'sequence' ? 'the first' : 'none';
}
