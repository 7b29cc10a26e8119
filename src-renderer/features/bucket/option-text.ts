import { natsError } from '#basics/errors/nats-errors.ts';
import type { FieldUnit } from '#basics/nats/config-field.ts';
import { parseBytes, writeBytes } from '#basics/text/bytes.ts';
import { nanosFromWire, parseDuration, writeDuration } from '#basics/text/duration.ts';
import { parsePairs, writePairs } from './pairs.ts';

/** Formats the value of an option as the user would type it. An unlimited duration or size gives an empty string. */
export function writeOption(unit: FieldUnit, value: unknown): string {
  if (unit === 'metadata') return writePairs(value as Record<string, string>);
  if (unit === 'nanos') return Number(value) > 0 ? writeDuration(nanosFromWire(Number(value))) : '';
  if (unit === 'bytes') return Number(value) > 0 ? writeBytes(Number(value)) : '';
  return String(value);
}

/**
 * Parses the typed text of an option.
 *
 * @param none the value to return if the text is empty
 * @throws JetlabError `invalid-config`
 */
export function readOption(unit: FieldUnit, text: string, none: unknown): unknown {
  if (unit === 'text') return text;
  if (text.trim() === '') return none;
  if (unit === 'nanos') return parseDuration(text);
  if (unit === 'bytes') return parseBytes(text);
  if (unit === 'count') return /^\s*\d+\s*$/.test(text) ? Number(text) : refuse(`"${text}" is not a whole number`);
  const { values, problem } = parsePairs(text);
  return problem === null ? values : refuse(problem);
}

function refuse(reason: string): never {
  throw natsError('invalid-config', { field: null, reason });
}
