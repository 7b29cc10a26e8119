import { toErrorData } from '#domain/to-error-data.ts';
import { helpOn, type CommandTarget } from '#features/codegen/model/shown-command.ts';
import type { Style } from './format/style.ts';

/** A stream to write to: a terminal, a file, or text in a test. */
interface Sink {
  write(text: string): unknown;
}

export interface OutputOptions {
  stdout: Sink;
  stderr: Sink;
  style: Style;
  errorStyle: Style;
  /** `true` prints JSON instead of text: one value per command, or one per line for commands that keep running. */
  json: boolean;
  verbose: boolean;
  /**
   * The connection or workspace in use. When the help text of an error suggests a `jetlab` command, this is added to
   * that command as `--context` or `--workspace`.
   */
  site: CommandTarget;
}

/** Answers go to stdout, errors and notes to stderr, so that a pipe gets only answers. */
export class Output {
  readonly style: Style;
  readonly isJson: boolean;
  readonly isVerbose: boolean;
  readonly #options: OutputOptions;

  constructor(options: OutputOptions) {
    this.#options = options;
    this.style = options.style;
    this.isVerbose = options.verbose;
    this.isJson = options.json;
  }

  /** Prints the result of a command: the value as JSON with --json, otherwise as text. */
  answer(value: unknown, words: (style: Style) => string | string[]): void {
    if (this.isJson) this.#options.stdout.write(`${JSON.stringify(value, null, 2)}\n`);
    else this.lines(words(this.style));
  }

  /** Prints one of many results: the value as one line of JSON with --json, otherwise as text. */
  item(value: unknown, words: (style: Style) => string | string[]): void {
    if (this.isJson) this.#options.stdout.write(`${JSON.stringify(value)}\n`);
    else this.lines(words(this.style));
  }

  lines(text: string | string[]): void {
    const all = [text].flat();
    if (all.length > 0) this.#options.stdout.write(`${all.join('\n')}\n`);
  }

  /** Prints a note on stderr, in addition to the result. */
  remark(text: string): void {
    this.#options.stderr.write(`${text}\n`);
  }

  error(error: unknown, command: string): void {
    const { stderr, errorStyle: style, verbose, site } = this.#options;
    const reported = toErrorData(error, command);
    const data = { ...reported, help: helpOn(site, reported.help) };
    if (this.isJson) return void stderr.write(`${JSON.stringify({ error: data })}\n`);
    stderr.write(`${style.bad('error')} ${data.message}\n${data.help}\n`);
    if (!data.cause) return;
    stderr.write(verbose ? `${style.faint(`cause: ${data.cause}`)}\n` : '');
  }
}
