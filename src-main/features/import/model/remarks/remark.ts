import type { CATALOGUE } from './catalogue.ts';

/*
 * A remark is data: a code, its places and what it is about. `sentence.ts` words it when the import is done, and no
 * code reads that sentence. The catalogue of each format is the `remarks.ts` in its folder.
 */

export type RemarkCode = keyof typeof CATALOGUE;

export type Fact = string | number | readonly string[];

/** What an import did with a part of its input, other than taking it as it is. */
export interface Reason {
  code: RemarkCode;
  about: Readonly<Record<string, Fact>>;
}

export interface Place {
  /** The sheet or file; empty if there is only one. */
  part: string;
  /** Starts at 1; `null` if there is no one line. */
  line: number | null;
}

/** A reason at its place in the input. */
export interface Remark extends Reason, Place {
  /** All its places, if it has several or lists names. The remark itself stands at the first. */
  places?: readonly (Place & { name?: string })[];
  /** How many streams or consumers it stands for, if it is about several. */
  count?: number;
  /** Set if the entry of its line has this reason too. It is then only in the `notes` of `--json`. */
  isRepeat?: true;
}

/** A name at a line, such as the path of a field. */
export type NamedLine = readonly [name: string, line: number | null];

type FieldsIn<Text> = Text extends `${string}{${infer Name}}${infer Rest}` ? Name | FieldsIn<Rest> : never;
type FieldsOf<Code extends RemarkCode> = Exclude<FieldsIn<(typeof CATALOGUE)[Code]['text']>, 'places'>;
/** The facts that the sentence of a code needs. */
type About<Code extends RemarkCode> = [FieldsOf<Code>] extends [never] ? [] : [about: Record<FieldsOf<Code>, Fact>];

/** Creates a reason, as for the `why` of an entry: `reason('unknown-value', { written: '$NAME' })`. */
export function reason<Code extends RemarkCode>(code: Code, ...[about]: About<Code>): Reason {
  return { code, about: about ?? {} };
}

/** Creates a remark about a line. */
export function remark<Code extends RemarkCode>(
  code: Code,
  line: number | null | undefined,
  ...about: About<Code>
): Remark {
  return placed(reason(code, ...about), line);
}

/** Puts a reason at a line. */
export function placed({ code, about }: Reason, line: number | null = null): Remark {
  return { code, about, part: '', line };
}

/** Creates one remark that lists names, at the first of their lines; none if there are no names. */
export function listRemark<Code extends RemarkCode>(
  code: Code,
  names: readonly NamedLine[],
  ...about: About<Code>
): Remark[] {
  const places = names.map(([name, line]) => ({ name, part: '', line }));
  const first = places.reduce((least, { line }) => Math.min(least, line ?? Infinity), Infinity);
  return places.length === 0 ? [] : [{ ...remark(code, first === Infinity ? null : first, ...about), places }];
}

/** Says how many streams or consumers a remark stands for. */
export function counting(count: number, given: Remark): Remark {
  return count > 1 ? { ...given, count } : given;
}

/** Moves all places of a remark, as from a code block to its page. */
export function moved(given: Remark, move: (place: Place) => Place): Remark {
  const places = given.places?.map((place) => ({ ...place, ...move(place) }));
  return { ...given, ...move(given), ...(places && { places }) };
}

/** Says that a subject has a wildcard where the input has a value that is not known. */
export function wildcardFor(subject: string, written: string, line: number | null): Remark {
  return remark(/[^.]\*|\*[^.]/.test(subject) ? 'star-inside-token' : 'wildcard-for', line, { subject, written });
}

/** The reasons for what the reader of a tool's syntax could not take. */
export function toolProblems(problems: readonly string[]): Reason[] {
  return problems.map((problem) => reason('tool-problem', { problem }));
}
