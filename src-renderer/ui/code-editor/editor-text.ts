/** An error or warning to underline in the editor. `from` and `to` are offsets in UTF-16 units; `to` is exclusive. */
export interface EditorProblem {
  from: number;
  to: number;
  severity: 'error' | 'warning';
  text: string;
}

export interface EditorCompletion {
  label: string;
  /** Dimmed text next to the label: a type, a unit, a default. */
  detail?: string;
  /** Shown next to the list while the entry is selected. */
  info?: string;
  /** The text to insert; the label by default. */
  apply?: string;
}

/** Completions at a position. `from` is the start of the word that the user is typing. */
export type Complete = (text: string, position: number) => Completed;
type Completed = { from: number; options: readonly EditorCompletion[] } | null;

export type EditorLanguage = 'json' | 'yaml' | 'text';

export interface CodeEditorProps {
  /** Names the text for assistive technology: "Configuration of ORDERS as JSON". */
  label: string;
  value: string;
  /** Called after each edit. If absent, the editor is read-only. */
  onChange?: (value: string) => void;
  readOnly?: boolean;
  language?: EditorLanguage;
  problems?: readonly EditorProblem[];
  /** Provides completions. It may be asynchronous, to call the host. */
  complete?: ((text: string, position: number) => Completed | Promise<Completed>) | undefined;
  /** Moves the caret to the offset and focuses the editor, each time a new object is passed. */
  goTo?: { at: number } | null;
  /** Height in lines; without it the editor fills its parent. */
  lines?: number | undefined;
}

/** Clamps a problem's range to a text of this length, and widens an empty range so that it can be underlined. */
export function clampProblem(problem: EditorProblem, length: number): EditorProblem {
  const from = Math.max(0, Math.min(problem.from, length));
  const to = Math.max(from, Math.min(problem.to, length));
  if (to > from) return { ...problem, from, to };
  return from < length ? { ...problem, from, to: from + 1 } : { ...problem, from: Math.max(0, length - 1), to: length };
}

/**
 * Returns the smallest single replacement that turns `before` into `after`. Applying it, instead of replacing the whole
 * text, preserves the editor's selection.
 */
export function changeBetween(before: string, after: string): { from: number; to: number; insert: string } {
  const max = Math.min(before.length, after.length);
  let from = 0;
  while (from < max && before[from] === after[from]) from += 1;
  let end = 0;
  while (end < max - from && before[before.length - 1 - end] === after[after.length - 1 - end]) end += 1;
  return { from, to: before.length - end, insert: after.slice(from, after.length - end) };
}

/**
 * The maximum nesting depth that gets syntax highlighting; hand-written text stays far below it. The highlighter
 * recurses once per level, so a malicious text could otherwise overflow the stack.
 */
const MAX_LEVELS = 300;
/** The number of characters at the start of a text that `nestsTooDeep` examines. */
const MAX_EXAMINED = 1_000_000;

/** Whether a text is nested too deeply to be highlighted, either in brackets or in YAML list items on one line. */
export function nestsTooDeep(text: string): boolean {
  const end = Math.min(text.length, MAX_EXAMINED);
  let brackets = 0;
  let items = 0;
  for (let at = 0; at < end; at += 1) {
    const code = text.charCodeAt(at);
    if (code === 91 || code === 123) brackets += 1;
    else if ((code === 93 || code === 125) && brackets > 0) brackets -= 1;
    else if (code === 45 && text.charCodeAt(at + 1) === 32) items += 1;
    else if (code === 10) items = 0;
    if (brackets > MAX_LEVELS || items > MAX_LEVELS) return true;
  }
  return false;
}
