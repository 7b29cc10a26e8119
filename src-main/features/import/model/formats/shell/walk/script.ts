import { parse, type ParsedScript } from 'unbash';
import { LinePositions } from '#basics/text/line-positions.ts';
import { MAPPING_FUNCTION } from '../../../remarks/open-variables.ts';
import { remark, type Remark } from '../../../remarks/remark.ts';
import { DEFINITION } from '../definition.ts';
import { known, unknown, type Piece, type Value } from './value.ts';

/** Matches what a tool fills in before the script runs, as Helm, Jinja and GitHub Actions do. */
const TEMPLATE = /\$?\{\{[^{}\n]{1,200}\}\}|\{%[^{}\n]{1,200}%\}/g;
/** Matches `<stream name>` in documentation, and the `>` of a subject that lacks its quotes. */
const NO_REDIRECTION =
  /(?<![<\\])<[\w-]+(?: [A-Za-z][\w-]*)*>(?![\w/&])|(?<=[^\s.]\.|[=,])>(?![>&(=])|(?<= )>(?= +--\w)/g;
const HELD = /\$\{HELD_(\d+)\}/;
const MAX_SKIPPED = 50;

/**
 * A script with its syntax tree. What is no bash, but usual in scripts and their documentation, is rewritten first: each
 * such text, and each piece that is open or in doubt, becomes a variable `HELD_n`. Lines keep their numbers.
 */
export class Script {
  readonly tree: ParsedScript;
  /** The lines that the parser refuses, and the slips that were read as they are meant. */
  readonly remarks: Remark[] = [];
  readonly #held: Value[] = [];
  readonly #firstLine: number;
  readonly #text: string;
  readonly #positions: LinePositions;

  constructor(value: Value, firstLine: number) {
    this.#firstLine = firstLine;
    const whole = value.map((piece) => (piece.open || piece.doubt ? this.#hold([piece]) : piece.text)).join('');
    const lines = this.#asBash(whole).split('\n');
    for (;;) {
      this.#text = lines.join('\n');
      this.tree = parse(this.#text);
      this.#positions = new LinePositions(this.#text);
      const [error] = this.tree.errors ?? [];
      if (error === undefined) break;
      // The parser can lose all that follows an error, so it tries again without that line.
      const at = this.lineAt(error.pos) - firstLine;
      const code = DEFINITION.test(lines[at] ?? '') ? 'unparsed-definition' : 'unparsed-line';
      this.remarks.push(remark(code, firstLine + at, { error: error.message }));
      if (!lines[at]?.trim() || this.remarks.length >= MAX_SKIPPED) break;
      lines[at] = '';
    }
  }

  lineAt(offset: number): number {
    return this.#firstLine + this.#positions.at(offset).line - 1;
  }

  textOf({ pos, end }: { pos: number; end: number }): string {
    return this.#text.slice(pos, end);
  }

  /** The value of a text of the tree, with what is held in it. */
  restore(text: string): Value {
    if (!text.includes('HELD_')) return known(text);
    return text
      .split(HELD)
      .flatMap((part, at): Value => (at % 2 === 0 ? known(part) : (this.#held[Number(part)] ?? [])));
  }

  #hold(value: readonly Piece[]): string {
    return `\${HELD_${this.#held.push(value) - 1}}`;
  }

  #asBash(text: string): string {
    return withoutPrompts(asInstructions(text))
      .replaceAll(/\\[ \t]+\n(?=[ \t]*-)/g, (_, at: number, all: string) => {
        this.remarks.push(remark('blank-after-backslash', this.#firstLine + all.slice(0, at).split('\n').length - 1));
        return '\\\n';
      })
      .replaceAll(/\\\n(?=--)/g, ' \\\n')
      .replaceAll(/(?<=\$\w{1,99})\\\n(\w+)/g, '$1\\\n')
      .replaceAll(/^([ \t]*)@(?=[\w./$])/gm, '$1')
      .replaceAll(TEMPLATE, (field) => this.#hold(field.search(MAPPING_FUNCTION) === 0 ? known(field) : unknown(field)))
      .replaceAll(NO_REDIRECTION, (written) => this.#hold(known(written)))
      .replaceAll(
        /^(\p{Lu}[^'"=\n]*\p{L})'(?=\p{L}[^'\n]*$)/gmu,
        (_, sentence: string) => sentence + this.#hold(known("'")),
      );
  }
}

/** Turns the instructions of a Dockerfile into commands. Docker skips comments and empty lines inside one. */
function asInstructions(text: string): string {
  if (!/^FROM \S/m.test(text) || !/^(?:RUN|CMD|ENTRYPOINT) /m.test(text)) return text;
  return text
    .replaceAll(/(?<=\\\n)(?:[ \t]*(?:#.*)?\n)+/g, (skipped) => skipped.replaceAll(/.*\n/g, '\\\n'))
    .replaceAll(/^(?:RUN|CMD|ENTRYPOINT) /gm, '')
    .replaceAll(/^(?:ENV|ARG) (?=\w+=)/gm, 'export ');
}

/** Removes the prompts of a pasted session, and what its commands have printed. */
function withoutPrompts(text: string): string {
  const unfolded = text.replaceAll(/(?<=\\\n)> /g, '');
  if (!/^[ \t]*\$ /m.test(text)) return unfolded;
  // A command goes on until its quotes, blocks and here-documents are closed.
  let command = '';
  const lines = unfolded.split('\n').map((line) => {
    const hasPrompt = /^[ \t]*\$ /.test(line);
    const isOutput = !hasPrompt && command === '' && !/^[ \t]*(?:\w+=|nats \w+ \w)/.test(line);
    const own = isOutput ? '' : line.replace(command === '' || hasPrompt ? /^[ \t]*\$ / : /^> /, '');
    command = `${hasPrompt ? '' : command}${own}\n`;
    if (!own.endsWith('\\') && !parse(command.replaceAll(NO_REDIRECTION, '_')).errors?.length) command = '';
    return own;
  });
  return lines.join('\n');
}
