import { isJetlabError } from '#basics/errors/errors.ts';
import type { FieldUnit } from '#basics/nats/config-field.ts';
import { checkSubject, describeSubjectProblem } from '#basics/subject/subject.ts';
import { parseBytes } from '#basics/text/bytes.ts';
import { parseDuration } from '#basics/text/duration.ts';
import { valueInFile } from '#features/design/model/text/print.ts';

/** Formats a configuration value for a text input: `7d`, `1.5 GB`, `a.>, b.>`. Empty if there is no value. */
export function showConfig(value: unknown, unit: FieldUnit): string {
  if (value === undefined || value === null) return '';
  switch (unit) {
    case 'nanos':
      return String(valueInFile('max_age', value));
    case 'nanos-list':
      return Array.isArray(value) ? value.map((item) => showConfig(item, 'nanos')).join(', ') : String(value);
    case 'subjects':
    case 'texts':
      return Array.isArray(value) ? value.join(', ') : String(value);
    case 'metadata':
    case 'object':
    case 'objects':
      return JSON.stringify(value);
    default:
      return String(value);
  }
}

export type ReadConfig = { value: unknown } | { wrong: string };

/** Parses typed text as a configuration value. Empty text gives `undefined`, so that the server's default applies. */
export function readConfig(text: string, unit: FieldUnit): ReadConfig {
  const typed = text.trim();
  if (typed === '') return { value: undefined };
  switch (unit) {
    case 'count':
    case 'sequence':
    case 'bits-per-second':
      return whole(typed);
    case 'bytes':
      return readNumber(typed, parseBytes);
    case 'nanos':
      return readNumber(typed, parseDuration);
    case 'nanos-list': {
      const all = typed
        .split(/[,\s]+/)
        .filter(Boolean)
        .map((item) => readNumber(item, parseDuration));
      const wrong = all.find((config) => 'wrong' in config);
      return wrong ?? { value: all.map((config) => ('value' in config ? config.value : 0)) };
    }
    case 'switch':
      return typed === 'true'
        ? { value: true }
        : typed === 'false'
          ? { value: undefined }
          : { wrong: 'Enter true or false.' };
    case 'subject':
      return subjectProblem([typed]) ?? { value: typed };
    case 'subjects': {
      const all = typed.split(/[,\s]+/).filter(Boolean);
      return subjectProblem(all) ?? { value: all };
    }
    case 'texts':
      return { value: typed.split(/[,\s]+/).filter(Boolean) };
    case 'metadata':
    case 'object':
    case 'objects':
      return json(typed);
    case 'text':
    case 'choice':
    case 'time':
      return { value: typed };
  }
}

function whole(text: string): ReadConfig {
  const value = Number(text.replaceAll(/[,_\s]/g, ''));
  return Number.isSafeInteger(value) ? { value } : { wrong: `“${text}” is not a whole number.` };
}

/**
 * Parses a quantity with `parse`. An integer without a unit is returned as it is, so that the user can type -1 for no
 * limit.
 */
function readNumber(text: string, parse: (text: string) => number): ReadConfig {
  if (/^-?\d+$/.test(text)) return { value: Number(text) };
  try {
    return { value: parse(text) };
  } catch (error) {
    if (isJetlabError(error, 'invalid-config')) return { wrong: `${error.details.reason}.` };
    throw error;
  }
}

function subjectProblem(subjects: readonly string[]): { wrong: string } | null {
  for (const subject of subjects) {
    const [problem] = checkSubject(subject);
    if (problem) return { wrong: `${subject}: ${describeSubjectProblem(problem)}` };
  }
  return null;
}

function json(text: string): ReadConfig {
  try {
    return { value: JSON.parse(text) as unknown };
  } catch {
    return { wrong: 'This is not valid JSON.' };
  }
}
