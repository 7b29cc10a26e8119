import { toErrorData } from '#basics/errors/to-error-data.ts';
import { visibleJson, visibleText } from '#basics/text/visible-text.ts';
import { helpOn, type CommandTarget } from '#features/codegen/model/shown-command.ts';
import { terminalLine, type Style } from './format/style.ts';

/** A stream to write to: a terminal, a file, or text in a test. */
interface Sink {
  isTTY?: boolean;
  write(data: string | Uint8Array): unknown;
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

/**
 * Answers go to stdout, errors and notes to stderr, so that a pipe gets only answers.
 *
 * Names and payloads come from anybody, so formatters escape nothing and this class escapes everything: each string is
 * one line, and its control characters get labels. Only `data` and `document` keep their bytes, outside a terminal.
 */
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
    if (this.isJson) this.#options.stdout.write(jsonLine(value, 2));
    else this.lines(words(this.style));
  }

  /** Prints one of many results: the value as one line of JSON with --json, otherwise as text. */
  item(value: unknown, words: (style: Style) => string | string[]): void {
    if (this.isJson) this.#options.stdout.write(jsonLine(value));
    else this.lines(words(this.style));
  }

  /** Like `answer`, for the text of a file, such as code or YAML. */
  document(value: unknown, text: string): void {
    if (this.isJson) this.answer(value, () => []);
    else this.data(`${text.trimEnd()}\n`);
  }

  /** Writes a payload or a part of a file. A pipe gets the exact bytes. Returns `false` if the stream is full. */
  data(data: string | Uint8Array): boolean {
    const { stdout } = this.#options;
    return (
      stdout.write(stdout.isTTY ? visibleText(Buffer.from(data).toString().replaceAll('\r\n', '\n')) : data) !== false
    );
  }

  lines(text: string | string[]): void {
    writeLines(this.#options.stdout, text);
  }

  /** Prints a note on stderr, in addition to the result. */
  remark(text: string | string[]): void {
    writeLines(this.#options.stderr, text);
  }

  error(error: unknown, command: string): void {
    const { stderr, errorStyle: style, verbose, site } = this.#options;
    const reported = toErrorData(error, command);
    const data = { ...reported, help: helpOn(site, reported.help) };
    if (this.isJson) return void stderr.write(jsonLine({ error: data }));
    // An error that lists the problems of a file has them as the lines of its reason.
    const isList = String(Reflect.get(data.details, 'reason')).includes('\n');
    const [first = '', ...more] = isList ? data.message.split('\n') : [data.message];
    const cause = verbose && data.cause ? `cause: ${data.cause}`.split('\n') : [];
    this.remark([`${style.bad('error')} ${first}`, ...more, data.help, ...cause.map(style.faint)]);
  }
}

function writeLines(sink: Sink, text: string | string[]): void {
  const all = [text].flat();
  if (all.length > 0) sink.write(`${all.map(terminalLine).join('\n')}\n`);
}

function jsonLine(value: unknown, indent?: number): string {
  return `${visibleJson(JSON.stringify(value ?? null, null, indent))}\n`;
}
