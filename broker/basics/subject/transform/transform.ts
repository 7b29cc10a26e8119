import { hasWildcard, isSubset } from '../subject.ts';
import { readFunction, type FunctionProblem, type TransformFunction } from './function.ts';
import { partitionOf } from './partition.ts';
import { bytesOf, textOf } from './utf8.ts';

export interface TransformProblem {
  /**
   * The rule that the transform breaks.
   *
   * - `source`, `destination`: that part is not a valid subject.
   * - `tail`: only one of source and destination has `>`.
   * - `wildcard-in-destination`: the destination has a `*`.
   * - `index`: a function names a wildcard that the source does not have.
   */
  rule: 'source' | 'destination' | 'tail' | 'wildcard-in-destination' | 'index' | FunctionProblem;
  /** Index of the destination's token, from 0; `null` for the whole destination. */
  token: number | null;
}

export interface Transform {
  source: string;
  destination: string;
  functions: readonly TransformFunction[];
  /** Indexes of the `*` tokens in the source. */
  wildcards: readonly number[];
}

export type ParsedTransform =
  | { transform: Transform; problems: [] }
  | { transform: null; problems: TransformProblem[] };

/**
 * Parses a transform like the server (NewSubjectTransform), and refuses the transforms that the server refuses (with
 * 10155 or 10156 for a stream). An empty source means `>`. As in the server, a wildcard index below 1 is accepted and
 * selects the subject's first token.
 */
export function parseTransform(from: string, destination: string): ParsedTransform {
  const source = from === '' ? '>' : from;
  const sourceTokens = source.split('.');
  const tokens = destination.split('.');
  const problems: TransformProblem[] = [];
  if (!isForm(sourceTokens)) problems.push({ rule: 'source', token: null });
  if (!isForm(tokens) || tokens.some((token) => !isFunctionForm(token) && /[\t\n\f\r ]/.test(token))) {
    problems.push({ rule: 'destination', token: null });
  }
  if (problems.length > 0) return { transform: null, problems };

  for (const [at, token] of tokens.entries()) {
    if (token === '*') problems.push({ rule: 'wildcard-in-destination', token: at });
  }
  if ((sourceTokens.at(-1) === '>') !== (tokens.at(-1) === '>')) problems.push({ rule: 'tail', token: null });
  const wildcards = sourceTokens.flatMap((token, at) => (token === '*' ? [at] : []));
  const functions: TransformFunction[] = [];
  for (const [at, token] of tokens.entries()) {
    const read = readFunction(token);
    if (typeof read === 'string') problems.push({ rule: read, token: at });
    else {
      const isLiteralSource = wildcards.length === 0 && sourceTokens.at(-1) !== '>';
      const needsWildcards = read.fn !== 'literal' && read.fn !== 'partition' && read.fn !== 'random';
      // If the source has no wildcards, the server's `partition()` hashes the whole subject, even if its arguments list
      // wildcard indexes.
      const used = isLiteralSource && read.fn === 'partition' ? { ...read, wildcards: [] } : read;
      functions.push(used);
      const isOut = indexesOf(used).some((index) => index > wildcards.length);
      if (isOut || (isLiteralSource && needsWildcards)) problems.push({ rule: 'index', token: at });
    }
  }
  return problems.length > 0
    ? { transform: null, problems }
    : { transform: { source, destination, functions, wildcards }, problems: [] };
}

/** Why the server would refuse a transform, as a sentence, or `null`. An empty destination means no transform. */
export function checkTransform(from: string, destination: string): string | null {
  if (destination === '') return null;
  const [problem] = parseTransform(from, destination).problems;
  if (problem === undefined) return null;
  const words = describeTransformProblem(problem, destination);
  return `${words.charAt(0).toUpperCase()}${words.slice(1)}.`;
}

/** Whether a destination has no wildcard and no function, so that the transform maps every subject to the same one. */
export function isConstant(destination: string): boolean {
  const reads = destination.split('.').map(readFunction);
  return !hasWildcard(destination) && reads.every((read) => typeof read === 'object' && read.fn === 'literal');
}

/**
 * Returns the subject after the transform; `null` if the subject does not match the transform's source.
 *
 * @param random returns a number from 0 (inclusive) to 1 (exclusive), for the function `random(n)`
 */
export function applyTransform(transform: Transform, subject: string, random: () => number = () => 0): string | null {
  if (!isSubset(subject, transform.source)) return null;
  if (transform.source === '>' && transform.destination === '>') return subject;
  const tokens = subject.split('.');
  const at = (index: number): string => tokens[transform.wildcards[index - 1] ?? 0] ?? '';
  const out: string[] = [];
  for (const fn of transform.functions) {
    if (fn.fn === 'literal' && fn.text === '>') break;
    out.push(resultOf(fn, at, subject, random));
  }
  if (transform.destination === '>' || transform.destination.endsWith('.>')) {
    out.push(...tokens.slice(transform.source.split('.').length - 1));
  }
  return out.join('.');
}

/**
 * Returns a pattern that matches every subject that the transform can produce. Each function becomes `*`, or `>` if it
 * can produce several tokens.
 */
export function transformImage(transform: Transform): string {
  const out: string[] = [];
  for (const fn of transform.functions) {
    if (fn.fn === 'literal') out.push(fn.text);
    else if (fn.fn.startsWith('split') || fn.fn.startsWith('slice')) return [...out, '>'].join('.');
    else out.push('*');
  }
  return out.join('.');
}

const WORDS: Record<TransformProblem['rule'], string> = {
  source: 'the source is not a valid subject',
  destination: 'the destination is not a valid subject',
  tail: 'use > in both the source and the destination, or in neither',
  'wildcard-in-destination': 'a destination cannot contain *; use {{wildcard(1)}}',
  index: 'the source does not have this wildcard',
  'unknown-function': 'this function does not exist',
  'too-few-arguments': 'an argument is missing',
  'too-many-arguments': 'there are too many arguments',
  'invalid-argument': 'an argument has the wrong type',
};

/** Describes a problem as part of a sentence: "token 3, {{wildcard(4)}}: there is no such wildcard in the source". */
export function describeTransformProblem(problem: TransformProblem, destination: string): string {
  const words = WORDS[problem.rule];
  if (problem.token === null) return words;
  return `token ${problem.token + 1}, ${destination.split('.')[problem.token] ?? ''}: ${words}`;
}

function resultOf(
  transformFunction: TransformFunction,
  at: (index: number) => string,
  subject: string,
  random: () => number,
): string {
  switch (transformFunction.fn) {
    case 'literal':
      return transformFunction.text;
    case 'wildcard':
      return at(transformFunction.wildcard);
    case 'partition':
      return String(
        partitionOf(
          transformFunction.wildcards.length === 0 ? subject : transformFunction.wildcards.map(at).join(''),
          transformFunction.buckets,
        ),
      );
    case 'random':
      return String(transformFunction.buckets > 0 ? Math.floor(random() * transformFunction.buckets) : 0);
    case 'split':
      return splitAt(at(transformFunction.wildcard), transformFunction.separator);
    default:
      return inBytes(at(transformFunction.wildcard), transformFunction.size, transformFunction.fn);
  }
}

/** Splits a token at a separator, and leaves out empty parts. An empty separator splits into characters. */
function splitAt(token: string, separator: string): string {
  const parts = separator === '' ? [...token] : token.split(separator);
  let out = '';
  for (const [at, part] of parts.entries()) {
    out += part;
    if (at < parts.length - 1 && parts[at + 1] !== '' && !(at === 0 && part === '')) out += '.';
  }
  return out;
}

/** Applies a function that cuts a token by size. The server counts bytes, so it can cut a character in two. */
function inBytes(token: string, size: number, fn: string): string {
  const bytes = bytesOf(token);
  if (size <= 0 || size >= bytes.length) return token;
  const parts: number[][] = [];
  const cut = (from: number, to: number): void => void parts.push(bytes.slice(from, to));
  switch (fn) {
    case 'left':
      cut(0, size);
      break;
    case 'right':
      cut(bytes.length - size, bytes.length);
      break;
    case 'splitFromLeft':
      cut(0, size);
      cut(size, bytes.length);
      break;
    case 'splitFromRight':
      cut(0, bytes.length - size);
      cut(bytes.length - size, bytes.length);
      break;
    case 'sliceFromLeft':
      for (let from = 0; from < bytes.length; from += size) cut(from, from + size);
      break;
    default: {
      const rest = bytes.length % size;
      if (rest > 0) cut(0, rest);
      for (let from = rest; from < bytes.length; from += size) cut(from, from + size);
    }
  }
  return parts.map(textOf).join('.');
}

function indexesOf(transformFunction: TransformFunction): readonly number[] {
  if (transformFunction.fn === 'partition') return transformFunction.wildcards;
  return 'wildcard' in transformFunction ? [transformFunction.wildcard] : [];
}

/** Whether the tokens form a valid subject by the server's subjectInfo: no empty token, and nothing after `>`. */
function isForm(tokens: readonly string[]): boolean {
  return tokens.every((token, at) => token !== '' && (token !== '>' || at === tokens.length - 1));
}

function isFunctionForm(token: string): boolean {
  return token.length > 4 && token.startsWith('{{') && token.endsWith('}}');
}
