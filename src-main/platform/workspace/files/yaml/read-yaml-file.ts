import type { z } from 'zod';
import { isJetlabError } from '#basics/errors/errors.ts';
import { runSteps, type Steps } from '#basics/steps.ts';
import { hintAt } from '#basics/text/nearest-name.ts';
import { pastedYaml } from '#basics/text/pasted-text.ts';
import { offsetsIn } from '#basics/yaml/parse-yaml.ts';
import { LineCounter, type Document } from '#basics/yaml/syntax-tree.ts';
import { parseTypedYamlInSteps } from '#basics/yaml/typed-yaml.ts';
import { usesIn } from './alias-uses.ts';
import { readAsWritten } from './as-written.ts';
import { foreignTypes } from './foreign-types.ts';
import { invalidKeys, misreadText, negations } from './misread-text.ts';
import { respelledWords } from './respelled-words.ts';
import { inPlaceOfMissing, nearestNameAt, unknownFields, type UnknownField } from './unknown-fields.ts';

/** An error in the text of a file. Line and column start at 1. */
export interface YamlProblem {
  line: number;
  column: number;
  /** Path of the field: `steps.2.fault.kind`. Empty for the whole file. */
  field: string;
  text: string;
}

export type ReadYaml<T> =
  /** `remarks` are warnings about probable mistakes, such as an unknown field. */
  { file: T; problems: []; remarks?: YamlProblem[] } | Refused;

type Refused = { file: null; problems: YamlProblem[] };

/** A text that is parsed as YAML, but not yet checked against a schema. */
export type YamlSyntax = { document: Document.Parsed; lines: LineCounter; source: string } | Refused;

export type YamlSource = string | YamlSyntax;

/**
 * A problem that a caller's own check has found, in addition to the schema validation. `path` leads to the affected
 * field.
 */
export interface Wrong {
  path: PropertyKey[];
  text: string;
}

/** Whether the text has a field, whose value is then not just the default of the schema. */
export type IsWritten = (path: readonly PropertyKey[]) => boolean;

/** The size limit of a YAML file. It is much larger than any file that a person writes. */
const MAX_CHARACTERS = 200_000;

/**
 * Parses a YAML file and validates it against a schema, keeping its values as they are written. If the file has
 * problems, they are returned in the order of the text, and `file` is `null`.
 *
 * @param check finds further problems, such as a reference to a missing name, or an unknown field that must not be
 *   ignored
 * @param remark finds probable mistakes, which become warnings (`remarks`). If it is given, unknown fields also become
 *   warnings
 */
export function readYamlFile<T>(
  source: YamlSource,
  schema: z.ZodType<T>,
  check: (file: T, unknown: UnknownField[]) => Wrong[],
  remark?: (file: T, isWritten: IsWritten) => Wrong[],
): ReadYaml<T> {
  const syntax = typeof source === 'string' ? parseSyntax(source) : source;
  if ('problems' in syntax) return syntax;
  try {
    return checkDocument(syntax, schema, check, remark);
  } catch (error) {
    return refusedFor(error);
  }
}

/** Parses a text as YAML without checking it against a schema. This is the first half of `readYamlFile`. */
export function parseSyntax(given: string): YamlSyntax {
  return runSteps(parseSyntaxInSteps(given));
}

/** Like `parseSyntax`, for a caller that yields to the event loop between the steps. */
export function* parseSyntaxInSteps(given: string): Steps<YamlSyntax> {
  const text = pastedYaml(given);
  if (text.length > MAX_CHARACTERS) return refusedWhole(`The file is larger than ${MAX_CHARACTERS / 1000} kB`);
  const lines = new LineCounter();
  try {
    return { document: yield* parseTypedYamlInSteps(text, lines), lines, source: text };
  } catch (error) {
    return refusedFor(error);
  }
}

/**
 * The line number of a field in a YAML text. If the field is missing, that of its nearest ancestor that exists.
 *
 * @public for optional features
 */
export function lineOfField(text: string, path: readonly PropertyKey[]): number {
  const syntax = parseSyntax(text);
  return 'problems' in syntax ? 1 : Math.max(1, syntax.lines.linePos(offsetsIn(syntax.document)(path)).line);
}

/** Turns an error into a problem of the file, so that it is named, and the other files of its folder are still read. */
function refusedFor(error: unknown): Refused {
  // These errors come from thousands of nested lists, or from aliases of aliases.
  if (error instanceof RangeError || error instanceof ReferenceError)
    return refusedWhole('The file is nested too deeply');
  if (isJetlabError(error)) throw error;
  return refusedWhole(`Jetlab cannot read this file, because of a bug of its own: ${String(error)}`);
}

function checkDocument<T>(
  { document, lines, source }: Exclude<YamlSyntax, Refused>,
  schema: z.ZodType<T>,
  check: (file: T, unknown: UnknownField[]) => Wrong[],
  remark: ((file: T, isWritten: IsWritten) => Wrong[]) | undefined,
): ReadYaml<T> {
  const at = (offset: number): { line: number; column: number } => {
    const { line, col } = lines.linePos(offset);
    return { line: Math.max(1, line), column: Math.max(1, col) };
  };
  // The parser reports a stack overflow as an error at each bracket. Throw instead, so that `refusedFor` reports it
  // once.
  if (document.errors.some(({ message }) => message.startsWith('Maximum call stack'))) throw new RangeError();
  if (document.errors.length > 0) {
    return refused(document.errors.map((error) => ({ ...at(error.pos[0]), field: '', text: error.message })));
  }
  const unusable = [...invalidKeys(document), ...foreignTypes(document), ...negations(document)];
  if (unusable.length > 0) return refused(unusable.map(({ offset, text }) => ({ ...at(offset), field: '', text })));
  const offsetOf = offsetsIn(document);
  const problem = (path: readonly PropertyKey[], reported: string): YamlProblem => ({
    ...at(offsetOf(path)),
    field: path.map(String).join('.'),
    text: reported,
  });
  const read = readAsWritten(document, schema);
  const misread = () => misreadText(document, source).map(({ offset, text }) => ({ ...at(offset), field: '', text }));
  if (read.misfits) {
    const notHere = (path: PropertyKey[]) =>
      `The field ${String(path.at(-1))} does not exist here${hintAt(nearestNameAt(schema, path))}`;
    const misfits = read.misfits.map(({ path, code, message }) =>
      problem(path, code === 'unrecognized_keys' ? notHere(path) : namingMissing(path, message)),
    );
    for (const field of read.misfits.flatMap(({ path }) => inPlaceOfMissing(schema, read.raw, path))) {
      const own = problem(field.path, describeUnknown(field).text);
      if (!misfits.some((misfit) => misfit.field === own.field)) misfits.push(own);
    }
    // Text that YAML reads otherwise than it looks is the likely cause of a mistake in its line.
    return refused([...misfits, ...misread().filter(({ line }) => misfits.some((misfit) => misfit.line === line))]);
  }
  const { raw, file } = read;
  const ignored = unknownFields(schema, raw, file);
  const usesOf = usesIn(
    document,
    ignored.map(({ path }) => path),
  );
  const unknown = ignored.map((field) => ({ ...field, usesOf }));
  const wrong = check(file, unknown).map(({ path, text: message }) => problem(path, message));
  if (wrong.length > 0) return refused(wrong);
  if (remark === undefined) return { file, problems: [] };
  const doubts = [
    ...unknown.map(describeUnknown),
    ...respelledWords(document.contents, schema),
    ...remark(file, (path) => document.hasIn(path)),
  ];
  const remarks = [...doubts.map(({ path, text }) => problem(path, text)), ...misread()];
  return { file, problems: [], ...(remarks.length > 0 && { remarks: inOrder(remarks) }) };
}

/** @public for optional features */
export function describeUnknown(field: UnknownField): Wrong {
  return { path: field.path, text: `Jetlab does not know the field ${field.name}${hintAt(field.nearest)}` };
}

/** A missing field has no line of its own, so its problem needs its name. */
function namingMissing(path: readonly PropertyKey[], message: string): string {
  return message.replace(/^it(?= is missing)/, () => `The field ${path.map(String).join('.')}`);
}

function refusedWhole(text: string): Refused {
  return { file: null, problems: [{ line: 1, column: 1, field: '', text }] };
}

function refused(problems: YamlProblem[]): Refused {
  return { file: null, problems: inOrder(problems) };
}

function inOrder(problems: YamlProblem[]): YamlProblem[] {
  return problems.toSorted((a, b) => a.line - b.line || a.column - b.column);
}
