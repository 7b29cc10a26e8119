import { readLines, type FileLine, type FileLines } from './line-reader.ts';
import { isCsvHead } from './message-line.ts';

/** The maximum length of one JSON object in characters. That is enough for a payload of almost 12 MiB in base64. */
const LONGEST = 16 * 1024 * 1024;

/**
 * Yields the messages in a file, each as the text of one JSON object with its line number. The file can have one object
 * per line, as an export writes them, or a JSON list whose objects may span several lines.
 */
export async function* readMessages(path: string, signal: AbortSignal): AsyncGenerator<FileLines> {
  const objects = new Objects();
  let isFirst = true;
  for await (const { lines, end } of readLines(path, signal)) {
    const found: FileLine[] = [];
    for (const line of lines) {
      if (isFirst && 'text' in line && line.text.trim() !== '') {
        isFirst = false;
        if (isCsvHead(line.text)) {
          const problem = 'This is an export as CSV, which is only for viewing. Export the stream as NDJSON.';
          yield { lines: [{ line: line.line, problem }], end };
          return;
        }
      }
      found.push(...objects.add(line));
    }
    if (found.length > 0) yield { lines: found, end };
  }
  const rest = objects.end();
  if (rest !== null) yield { lines: [rest], end: Infinity };
}

/** Joins the lines of JSON objects that span several lines. */
class Objects {
  /** Whether the file's objects span several lines, judging by the first object. */
  #isSpread: boolean | null = null;
  #open: { line: number; text: string; depth: number } | null = null;

  add(line: FileLine): FileLine[] {
    if ('problem' in line) return [line];
    const text = line.text.trim();
    if (this.#open !== null) return this.#goOn(text);
    const object = text.replace(/^[[\],\s]+/, '');
    if (object === '' && text !== '[]') return [];
    if (text.startsWith('{') && text.endsWith('}')) {
      this.#isSpread ??= false;
      return [{ line: line.line, text }];
    }
    if (!object.startsWith('{')) return [{ line: line.line, text }];
    const { whole, rest } = split(object);
    const found = whole.map((each) => ({ line: line.line, text: each }));
    if (whole.length > 0) this.#isSpread ??= false;
    if (rest === '') return found;
    // If the earlier objects took one line each, an incomplete line is an error, not the start of a multi-line object.
    // Pass the line on, so that the parser reports it.
    if (this.#isSpread === false) return [...found, { line: line.line, text: rest }];
    this.#isSpread = true;
    this.#open = { line: line.line, text: rest, depth: depthOf(rest) };
    return found;
  }

  /** Call it at the end of the file. Returns a problem if the last object was never closed; otherwise `null`. */
  end(): FileLine | null {
    return this.#open && { line: this.#open.line, problem: 'The object that begins here has no end.' };
  }

  #goOn(text: string): FileLine[] {
    const open = this.#open;
    if (open === null) return [];
    open.text += `\n${text}`;
    open.depth += depthOf(text);
    if (open.text.length > LONGEST) {
      this.#open = null;
      return [{ line: open.line, problem: 'The object is longer than 16 MiB.' }];
    }
    if (open.depth > 0) return [];
    const { whole, rest } = split(open.text);
    this.#open = rest === '' ? null : { line: open.line, text: rest, depth: depthOf(rest) };
    return whole.map((each) => ({ line: open.line, text: each }));
  }
}

const TEXT_OR_BRACE = /"(?:[^"\\]|\\.)*"|[{}]/g;

/** How many more braces a text opens than it closes. JSON strings never span lines. */
function depthOf(text: string): number {
  let depth = 0;
  for (const [part] of text.matchAll(TEXT_OR_BRACE)) depth += part === '{' ? 1 : part === '}' ? -1 : 0;
  return depth;
}

/** Splits a text into its complete objects and the rest after the last one. */
function split(text: string): { whole: string[]; rest: string } {
  const whole: string[] = [];
  let depth = 0;
  let from = 0;
  for (const { 0: part, index } of text.matchAll(TEXT_OR_BRACE)) {
    if (part === '{' && depth++ === 0) from = index;
    if (part !== '}' || --depth > 0) continue;
    whole.push(text.slice(from, index + 1));
    from = index + 1;
  }
  return { whole, rest: text.slice(from).replace(/^[\],\s]+/, '') };
}
