/** What an import did with a part of its input, other than taking it as it is. */
export interface Remark {
  kind: 'assumed' | 'left out' | 'changed';
  /** The sheet or file; empty if there is only one. */
  part: string;
  /** The line of the input. `null` if the remark concerns several lines or none; `text` then names the place. */
  line: number | null;
  text: string;
  /** How many streams or consumers the remark stands for, if it is about several. */
  count?: number;
  /**
   * Set if the import's account already says this in the entry for the same line. The remark then appears only in
   * `notes`.
   */
  isRepeat?: boolean;
}

const remarkOf =
  (kind: Remark['kind']) =>
  (text: string, line: number | null = null): Remark => ({ kind, part: '', line, text });

/** Creates a remark that the design has something that the input does not state. */
export const assumed = remarkOf('assumed');
/** Creates a remark that a subject has a wildcard where the input has a value that is not known. */
export const assumedWildcard = (subject: string, written: string, line: number): Remark =>
  assumed(
    `Jetlab takes ${subject} in place of ${written}. ${/[^.]\*|\*[^.]/.test(subject) ? 'A * inside a token is no wildcard' : 'The wildcard can match more or other subjects'}.`,
    line,
  );
/** Creates a remark that a duration of a stream or consumer is written without a unit. */
export const assumedNanoseconds = (field: string, of: string, line: number | null): Remark =>
  assumed(`${field} of ${of} has no unit. Jetlab reads it as nanoseconds, as the server does.`, line);
/** Why an ephemeral consumer is left out. */
export const EPHEMERAL = 'It is ephemeral, so it exists only while its client does.';
/** Creates a remark that the input has something that the design lacks. */
export const leftOut = remarkOf('left out');
/** Creates a remark that the design lacks a number of streams or consumers. */
export const leftOutItems = (count: number, text: string, line: number | null = null): Remark => ({
  ...leftOut(text, line),
  ...(count > 1 && { count }),
});
/** Creates a remark that says a part of the input was imported in another form or under another name. */
export const changed = remarkOf('changed');

/** The remark for a consumer whose source names no ack policy, and implies none. */
export function assumedAckPolicy(consumer: string, line: number | null): Remark {
  return assumed(`${consumer} sets no ack policy that Jetlab can read. The design uses explicit.`, line);
}
