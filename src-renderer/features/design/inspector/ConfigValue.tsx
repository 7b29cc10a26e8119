import type { ConfigField } from '#basics/nats/config-field.ts';
import { readConfig, showConfig } from './config-text.ts';
import { ValueField } from './ValueField.tsx';

export type AnyField = ConfigField<string, string>;

const NO_LIMIT = 'no limit';

interface ConfigValueProps {
  field: AnyField;
  label: string;
  value: unknown;
  /** The value that applies while the field is empty. */
  otherwise?: unknown;
  help?: string;
  isCell?: boolean;
  /** Called with the new value; `undefined` for an empty field. */
  onTake: (value: unknown) => void;
}

/**
 * The input for one configuration field of a stream or consumer. It shows and parses values with their unit, such as
 * `7d`.
 */
export function ConfigValue({ field, value, otherwise, onTake, ...rest }: ConfigValueProps) {
  const choices = field.choices?.map((choice) => choice.value);
  const shown = (one: unknown): string =>
    one !== undefined && one === field.unlimited ? NO_LIMIT : showConfig(one, field.unit);
  return (
    <ValueField
      {...rest}
      value={shown(value)}
      placeholder={otherwise === undefined ? 'not set' : shown(otherwise)}
      isMono
      choices={choices ?? (field.unit === 'switch' ? ['true', 'false'] : undefined)}
      onTake={(text) => {
        const isUnlimited = field.unlimited !== undefined && text.trim().toLowerCase() === NO_LIMIT;
        const read = isUnlimited ? { value: field.unlimited } : readConfig(text, field.unit);
        if ('wrong' in read) return read.wrong;
        if (read.value !== undefined && choices && !choices.includes(read.value as string))
          return `Enter one of these values: ${choices.join(', ')}.`;
        onTake(field.unit === 'switch' && text.trim() === 'false' ? false : read.value);
        return null;
      }}
    />
  );
}
