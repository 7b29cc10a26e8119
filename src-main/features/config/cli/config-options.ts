import { InvalidArgumentError, Option, type Command } from 'commander';
import { natsError } from '#basics/errors/nats-errors.ts';
import type { ConfigField, FieldUnit } from '#basics/nats/config-field.ts';
import { parseBytes } from '#basics/text/bytes.ts';
import { parseDuration } from '#basics/text/duration.ts';
import { integer, parsedBy } from '#cli/arguments.ts';

type Field = ConfigField<string, string>;
type Values = Readonly<Record<string, unknown>>;

/**
 * Maps each unit to the placeholder for the option's argument. Fields with other units can only be set through a file.
 */
const ARGUMENTS: Partial<Record<FieldUnit, string>> = {
  text: '<text>',
  subject: '<subject>',
  subjects: '<subject...>',
  texts: '<text...>',
  choice: '<word>',
  switch: '',
  count: '<n>',
  bytes: '<size>',
  nanos: '<duration>',
  'nanos-list': '<duration...>',
  sequence: '<n>',
  time: '<time>',
  'bits-per-second': '<n>',
  metadata: '<name=value...>',
};

/** The text below a command's help that explains how to write durations, sizes and times. */
export const ARGUMENT_HELP = `
A duration has a unit: 90s, 24h, 30d. So does a size: 500MB, 1GiB. A time is RFC 3339: 2026-12-01T08:00:00Z.`;

/**
 * Adds an option for each field: `max_msgs` becomes `--max-msgs`. `preset` has the values that the command sets unless
 * the user chooses others.
 */
export function withFieldOptions(
  command: Command,
  fields: readonly Field[],
  { preset, required }: { preset: Values; required?: string },
): Command {
  for (const { name, option } of optionsOf(fields, preset))
    command.addOption(option.makeOptionMandatory(name === required));
  return command;
}

/** Returns the value of each configuration field, taken from the command line or else from `preset`. */
export function fieldValues(command: Command, fields: readonly Field[], preset: Values): Values {
  const chosen = optionsOf(fields, preset).flatMap(({ name, unit, option }) => {
    const key = option.attributeName();
    if (command.getOptionValueSource(key) !== 'cli') return [];
    // Do not read a switch's value from Commander, which treats `--no-ack` as the negation of an option `--ack`. A
    // switch that appears on the command line sets its field to the opposite of the preset.
    return [[name, unit === 'switch' ? preset[name] !== true : command.getOptionValue(key)] as const];
  });
  // A list takes all the words up to the next option, also one that was meant as a field of `edit`.
  for (const word of chosen.flatMap(([, value]) => (Array.isArray(value) ? value.map(String) : []))) {
    const [name, value] = word.split(/=(.*)/s);
    const meant = value === undefined ? undefined : optionsOf(fields, preset).find((one) => one.name === name);
    if (meant !== undefined)
      throw natsError('invalid-config', {
        field: null,
        reason: `${word} would become an entry of the list before it`,
        advice: `Here, set ${name} with the option ${meant.option.flags}.`,
      });
  }
  return { ...preset, ...Object.fromEntries(chosen) };
}

/**
 * Parses assignments such as `max_msgs=2000` and `no_ack=false`. Fields have their wire names, values are written as in
 * the options, and list items are separated by commas.
 *
 * @throws JetlabError `invalid-config`
 */
export function assignedFields(fields: readonly Field[], words: readonly string[]): Values {
  return Object.fromEntries(
    words.map((word) => {
      const [name = '', value = ''] = word.split(/=(.*)/s);
      const field = fields.find((field) => field.name === name && ARGUMENTS[field.unit] !== undefined);
      const refuse = (reason: string) => natsError('invalid-config', { field: name, reason });
      if (field === undefined) throw refuse('there is no such field, or its value needs a file');
      try {
        return [name, valueOf(field, value)];
      } catch (error) {
        throw refuse(error instanceof Error ? error.message.replace(/\.$/, '') : String(error));
      }
    }),
  );
}

function valueOf(field: Field, text: string): unknown {
  const choices = field.unit === 'switch' ? ['true', 'false'] : field.choices?.map(({ value }) => value);
  if (choices?.includes(text) === false) throw new InvalidArgumentError(`Write one of these: ${choices.join(', ')}`);
  if (field.unit === 'switch') return text === 'true';
  const isList = field.unit === 'subjects' || field.unit === 'texts' || field.unit === 'nanos-list';
  const parse = parserOf(field);
  return (isList ? text.split(',') : [text]).reduce<unknown>((before, item) => parse(item, before), undefined);
}

function optionsOf(fields: readonly Field[], preset: Values): { name: string; unit: FieldUnit; option: Option }[] {
  return fields.flatMap((field) => {
    const argument = ARGUMENTS[field.unit];
    return argument === undefined
      ? []
      : [{ name: field.name, unit: field.unit, option: optionOf(field, argument, preset[field.name]) }];
  });
}

function optionOf(field: Field, argument: string, preset: unknown): Option {
  const flag = field.name.replace(/^num_/, '').replaceAll('_', '-');
  const doc = `${field.doc.charAt(0).toLowerCase()}${field.doc.slice(1).replace(/\.$/, '')}`;
  if (field.unit === 'switch') {
    return preset === true ? new Option(`--no-${flag}`, `turn this off: ${doc}`) : new Option(`--${flag}`, doc);
  }
  // Accept 0 replicas only if the command has no default for this field. That is so for a consumer, where 0 means as
  // many replicas as its stream has.
  const replicas = field.name === 'num_replicas' ? integer(preset === undefined ? 0 : 1, 5) : null;
  const option = new Option(`--${flag} ${argument}`, doc).argParser(replicas ?? parserOf(field));
  if (field.choices) option.choices(field.choices.map(({ value }) => value));
  return option.default(preset ?? (field.unit === 'choice' ? field.default : undefined));
}

function parserOf({ unit, unlimited }: Field): (text: string, before: unknown) => unknown {
  const number = (parse: (text: string) => number) => (text: string) =>
    text === '-1' && unlimited === -1 ? -1 : parse(text);
  const list = (parse: (text: string) => unknown) => (text: string, before: unknown) => [
    ...((before ?? []) as unknown[]),
    parse(text),
  ];
  const trimmed = (text: string) => text.trim();
  switch (unit) {
    case 'count':
    case 'sequence':
    case 'bits-per-second':
      return number(integer(0, Number.MAX_SAFE_INTEGER));
    case 'bytes':
      return number(parsedBy(parseBytes));
    case 'nanos':
      return parsedBy(parseDuration);
    case 'nanos-list':
      return list(parsedBy(parseDuration));
    case 'subjects':
    case 'texts':
      return list(trimmed);
    case 'metadata':
      return (text, before) => ({ ...(before as object | undefined), ...pairOf(text) });
    default:
      return trimmed;
  }
}

function pairOf(text: string): Record<string, string> {
  const at = text.indexOf('=');
  if (at <= 0) throw new InvalidArgumentError('Write a name and a value: team=orders.');
  return { [text.slice(0, at)]: text.slice(at + 1) };
}
