import type { ConfigField } from '#basics/nats/config-field.ts';
import { readConfig, showConfig } from './config-text.ts';
import { ValueField } from './ValueField.tsx';

export type AnyField = ConfigField<string, string>;

interface ConfigValueProps {
  field: AnyField;
  label: string;
  value: unknown;
  /** The value that applies while the field is empty, if it is not the server's default. */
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
  return (
    <ValueField
      {...rest}
      value={showConfig(value, field.unit)}
      placeholder={otherwise === undefined ? formatDefault(field) : showConfig(otherwise, field.unit)}
      isMono
      choices={choices ?? (field.unit === 'switch' ? ['true', 'false'] : undefined)}
      onTake={(text) => {
        const read = readConfig(text, field.unit);
        if ('wrong' in read) return read.wrong;
        if (read.value !== undefined && choices && !choices.includes(read.value as string))
          return `Enter one of these values: ${choices.join(', ')}.`;
        // If the value is for one environment and the value shared by all environments is `true`, store `false`
        // explicitly. An absent value would not override the shared one.
        onTake(otherwise === true && text.trim() === 'false' ? false : read.value);
        return null;
      }}
    />
  );
}

function formatDefault(field: AnyField): string {
  if (field.default === null || field.default === undefined) return '';
  if (field.unlimited !== undefined && field.default === field.unlimited) return 'no limit';
  return showConfig(field.default, field.unit);
}
