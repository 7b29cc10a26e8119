import { formatChoice } from '#features/config/model/format-choice.ts';
import { reason, type Reason } from '../remarks/remark.ts';
import { knownField, plainName, type Kind, type KnownField } from './field-names.ts';
import { amountOf, UNITS, type Reader } from './field-values.ts';

export interface WrittenConfig {
  /** The configuration in wire format. */
  config: Record<string, unknown>;
  /** The values that could not be read. */
  problems: Reason[];
  /** The fields that no version of nats-server knows. */
  unknown: string[];
}

/**
 * Converts a configuration as people write it (`replicas: 3`, `maxAge: 7d`, `Max bytes: 10 GB`) to wire format. Fields
 * that no server knows stay as they are. An ambiguous amount is left out, and listed in `problems`.
 *
 * @param reader which conventions the values follow. With `program`, `6m` is minutes and a size without a unit is
 *   bytes. With `server` (a server wrote the text), durations are in nanoseconds
 */
export function readWritten(kind: Kind, values: Record<string, unknown>, reader: Reader): WrittenConfig {
  const config: Record<string, unknown> = {};
  const problems: Reason[] = [];
  const unknown: string[] = [];
  /** The key that has set each field. */
  const setBy = new Map<string, string>();
  for (const [key, value] of Object.entries(values)) {
    const field = knownField(kind, key);
    if (field === undefined) {
      config[key] = value;
      unknown.push(key);
    } else if (isSwitchForName(field, key, value)) {
      // Accept `durable: true` without a remark, because every consumer of a design is durable.
      if (field.name !== 'durable_name' || !/^(?:true|yes)$/i.test(String(value)))
        problems.push(reason('switch-for-name', { key, value: String(value) }));
    } else if (value !== null && value !== undefined && value !== '') {
      const amount = amountOf(field, key, value, reader);
      const read = 'value' in amount ? amount.value : amount.guess;
      const name = field.name.replace('!', '');
      if (read === undefined)
        problems.push(reason('unreadable-value', { key, value: JSON.stringify(value), expected: expectedOf(field) }));
      else if ('doubts' in amount)
        problems.push(
          reason('ambiguous-value', {
            key,
            value: JSON.stringify(value),
            doubts: amount.doubts.map((one) => one.reason).join(' and '),
          }),
        );
      else {
        if (field.unit === 'choice' && hasMoreThan(String(value), field, read as string))
          problems.push(
            reason(/\d/.test(String(value)) ? 'beyond-choice' : 'words-beyond-choice', {
              value: String(value),
              key,
              choice: read as string,
            }),
          );
        const wire = field.name.startsWith('!') ? read === false : read;
        // Two keys can mean the same field, as `filter_subject` and `filter_subjects` do. If one of them has an empty
        // list, use the value of the other.
        if (!(name in config) || isEmptyList(config[name])) {
          config[name] = wire;
          setBy.set(name, key);
        } else if (!isEmptyList(wire) && JSON.stringify(wire) !== JSON.stringify(config[name])) {
          // If a field is set under both its wire name and an alias, the wire name takes precedence.
          const loser = key === name ? (setBy.get(name) ?? key) : key;
          if (key === name) config[name] = wire;
          problems.push(reason('already-set', { key: loser, value: JSON.stringify(values[loser]), field: name }));
        }
      }
    }
  }
  const { filter_subjects: filters, ...rest } = config;
  if (kind === 'stream' || !Array.isArray(filters) || filters.length > 1) return { config, problems, unknown };
  return {
    config: filters.length === 0 ? rest : { ...rest, filter_subject: filters[0] as unknown },
    problems,
    unknown,
  };
}

/** What a value of a field must be, such as `a size` or `file or memory`. */
function expectedOf({ unit, choices }: KnownField): string {
  if (unit === 'choice' && choices) return choices.map(({ value }) => value).join(' or ');
  return unit === 'switch' ? 'yes or no' : `a ${UNITS[unit] ?? (unit === 'text' ? 'text' : 'value of this field')}`;
}

/** Whether a value is yes or no. */
export function isAnswer(value: unknown): boolean {
  return typeof value !== 'object' && /^(?:true|false|yes|no)$/i.test(String(value));
}

/** Whether a key that normally holds a name, such as `durable` or `queue`, holds only yes or no. */
function isSwitchForName({ name, unit }: KnownField, key: string, value: unknown): boolean {
  const isExact = plainName(key) === plainName(name) || plainName(key) === 'filtersubject';
  return !isExact && name !== 'description' && /^(?:text|subjects?)$/.test(unit) && isAnswer(value);
}

/** Whether a text has further words after the choice that it begins with, such as `file, 10 GB`. */
function hasMoreThan(text: string, { name }: KnownField, choice: string): boolean {
  const plain = (words: string): string => plainName(words).replaceAll(/policy|storage|based|default/g, '');
  return ![choice, formatChoice(name, choice)].some((word) => plain(word) === plain(text));
}

function isEmptyList(value: unknown): boolean {
  return Array.isArray(value) && value.length === 0;
}
