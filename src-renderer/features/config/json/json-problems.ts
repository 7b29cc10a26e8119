import type { EditorProblem } from '#renderer/ui/code-editor/editor-text.ts';
import type { Config } from '../config-draft.ts';
import type { FormProblem } from '../problem.ts';
import { scanJson } from './scan-json.ts';
import '#basics/errors/problem-texts.ts';

export type ReadConfig = { at: 'read'; config: Config } | { at: 'unreadable'; problems: EditorProblem[] };

/** The part of a Zod schema that the JSON editor needs to validate a configuration. */
export interface ConfigSchema {
  safeParse: (value: unknown) => {
    success: boolean;
    error?: { issues: readonly { path: readonly PropertyKey[]; message: string }[] } | undefined;
  };
}

/** The maximum length of the text, because the server accepts at most 1 MB. */
const MAX_LETTERS = 1_000_000;

/** Reads the text as a configuration, or returns its problems with their positions. */
export function readConfig(text: string, schema: ConfigSchema): ReadConfig {
  if (text.length > MAX_LETTERS)
    return { at: 'unreadable', problems: [{ from: 0, to: 0, severity: 'error', text: 'The text is too long.' }] };
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    return { at: 'unreadable', problems: [syntaxProblem(text, error)] };
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    return {
      at: 'unreadable',
      problems: [
        { from: 0, to: text.length, severity: 'error', text: 'A configuration must be a JSON object: { … }.' },
      ],
    };
  }
  const { success, error } = schema.safeParse(value);
  if (success) return { at: 'read', config: value as Config };
  const { positions } = scanJson(text);
  return {
    at: 'unreadable',
    problems: (error?.issues ?? []).map(({ path, message }) => {
      const position = positions.find((item) => item.path === path.map(String).join('.'))?.value ?? { from: 0, to: 0 };
      return { ...position, severity: 'error', text: `${path.map(String).join('.') || 'Configuration'}: ${message}` };
    }),
  };
}

/**
 * Finds the position of each problem's field in the JSON text. A problem whose field is not in the text is marked at
 * the first character.
 */
export function locateProblems(text: string, problems: readonly FormProblem[]): EditorProblem[] {
  const { positions } = scanJson(text);
  return problems.map((problem) => {
    const position = positions.find((item) => item.path === problem.field);
    const { from, to } = position?.key ?? position?.value ?? { from: 0, to: 1 };
    const code = problem.code === undefined ? '' : ` (${problem.code})`;
    return {
      from,
      to,
      severity: problem.severity === 'error' ? 'error' : 'warning',
      text: `${problem.title ? `${problem.title}. ` : ''}${problem.text}${problem.severity === 'error' ? code : ''}`,
    };
  });
}

function syntaxProblem(text: string, error: unknown): EditorProblem {
  const message = error instanceof Error ? error.message : String(error);
  const at = scanJson(text).fault ?? text.length;
  // Strip the position and the copy of the text with which JSON.parse ends its message.
  const words = message.replace(/ in JSON at position.*$/s, '').replace(/, (?:\.\.\.)?".*$/s, '');
  return {
    from: at,
    to: Math.min(at + 1, text.length),
    severity: 'error',
    text: `This is not valid JSON: ${words}.`,
  };
}
