/** A line that begins with the name of an error, but not with a call such as `triggerUncaughtException(`. */
const ERROR_LINE = /^[\w.]*(?:error|exception|panic|fatal)\b(?!\()/i;
/** An error with another name, such as `JetStreamNotEnabled: jetstream is not enabled`. */
const NAMED_MESSAGE = /^[A-Z][a-z]+[A-Z]\w*: /;

/**
 * The place of the line that says why a program has ended; -1 if none does. Runtimes print an error at the margin, and
 * indent its stack and its fields.
 */
export function placeOfError(lines: readonly string[]): number {
  const places = [ERROR_LINE, NAMED_MESSAGE].map((pattern) => lines.findLastIndex((line) => pattern.test(line)));
  return places.find((at) => at >= 0) ?? lines.findLastIndex((line) => ERROR_LINE.test(line.trim()));
}

/** The last lines of a program. If a long stack follows its error, they begin with that. */
export function tellingLines(lines: readonly string[], count: number): string[] {
  const [error, last] = [placeOfError(lines), Math.max(0, lines.length - count)];
  const isItsEnd = error >= 0 && lines.slice(error + 1).filter((line) => /^\w/.test(line)).length <= 2;
  const first = isItsEnd ? Math.min(error, last) : last;
  return lines.slice(first, first + count);
}
