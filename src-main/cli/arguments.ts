import { InvalidArgumentError, type Command } from 'commander';
import { isJetlabError } from '#basics/errors/errors.ts';
import { parseDuration, toMillis } from '#basics/text/duration.ts';
import { parseTime } from '#basics/text/moment.ts';
import { isRfc3339 } from '#basics/text/text-size.ts';

/** Sets the help texts of a command's arguments. `words` has one text for each argument, in the same order. */
export function explainArguments(command: Command, ...words: string[]): Command {
  for (const [i, argument] of command.registeredArguments.entries()) argument.description = words[i] ?? '';
  return command;
}

/** Returns an option parser for a whole number from `min` to `max`. The parser also accepts "1,000" and "1_000". */
export function integer(min: number, max: number): (text: string) => number {
  return (text) => {
    const value = /^\d[\d,_]*$/.test(text) ? Number(text.replaceAll(/[,_]/g, '')) : NaN;
    if (value >= min && value <= max) return value;
    throw new InvalidArgumentError(`Write a whole number from ${min} to ${max}.`);
  };
}

/** Reads a duration, such as 30s or 5m, as milliseconds. */
export function millis(text: string): number {
  try {
    const ms = toMillis(parseDuration(text));
    if (ms > 0) return ms;
  } catch {
    // Falls through to the error below, which is worded for the command line.
  }
  throw new InvalidArgumentError('Write a duration with its unit, such as 30s or 5m.');
}

/** Reads a time, such as 14:30, 2026-11-21 or 2h (ago), as milliseconds since the epoch. */
export function timeOf(text: string): number {
  const time = parseTime(text, Date.now());
  if (time === null) throw new InvalidArgumentError('Write a time such as 14:30, 2026-11-21 or 2h.');
  return time;
}

/**
 * Parses a time in the future, given as a timestamp (2026-12-01T08:00:00Z) or as a duration from now (7d). Returns it
 * in RFC 3339 format.
 */
export function comingTime(text: string): string {
  const at = /^\d{4}-/.test(text) ? timeOf(text) : Date.now() + millis(text);
  if (at <= Date.now()) throw new InvalidArgumentError('This time is over.');
  return isRfc3339(text) ? text : new Date(at).toISOString();
}

/** Turns a parser from `#domain` into a parser for an option. Its errors are then reported as wrong usage. */
export function parsedBy(parse: (text: string) => number): (text: string) => number {
  return (text) => {
    try {
      return parse(text);
    } catch (error) {
      throw new InvalidArgumentError(
        isJetlabError(error, 'invalid-config') ? `${error.details.reason}.` : String(error),
      );
    }
  };
}

/** Parses one `name: value` header of a repeatable option, and appends it to the earlier ones. */
export function header(text: string, before: [string, string][] = []): [string, string][] {
  const at = text.indexOf(':');
  if (at <= 0) throw new InvalidArgumentError('Write a name, a colon and a value: "Trace-Id: 42".');
  return [...before, [text.slice(0, at).trim(), text.slice(at + 1).trim()]];
}
