import { NAME, type HclScanner } from './hcl-scanner.ts';
import { ESCAPED_OPENING } from './hcl-values.ts';

type Form =
  | { is: 'literal'; value: string | number | boolean | null }
  | { is: 'template'; parts: (string | Expression)[] }
  | { is: 'name'; name: string }
  | { is: 'group'; inner: Expression }
  | { is: 'list'; items: Expression[] }
  | { is: 'object'; entries: [key: Expression, value: Expression][] }
  | { is: 'path'; of: Expression; steps: Expression[] }
  | { is: 'call'; name: string; given: Expression[] }
  | { is: 'operation'; first: Expression; rest: [sign: string, operand: Expression][] }
  | { is: 'prefix'; sign: string; operand: Expression }
  | { is: 'choice'; condition: Expression; yes: Expression; no: Expression }
  | { is: 'loop'; names: string[]; over: Expression; key?: Expression; value: Expression; condition?: Expression }
  /** Valid syntax that Jetlab does not evaluate, such as `a[*].b` or `%{ if … }`. */
  | { is: 'other' };

/** An expression of HCL, with its offsets in the text. */
export type Expression = Form & { from: number; to: number };

/** The operators, from those that bind least to those that bind most. */
const LEVELS = [/\|\|/y, /&&/y, /[=!]=/y, /[<>]=?/y, /[+-]/y, /[*/%]/y];
const WORDS = new Map([
  ['true', true],
  ['false', false],
  ['null', null],
]);

/** @throws HclError */
export function readExpression(scanner: HclScanner): Expression {
  return scanner.nested(() => {
    const condition = readOperation(scanner, 0);
    if (scanner.take(/\?/y) === undefined) return condition;
    const yes = readExpression(scanner);
    scanner.need(/:/y);
    const no = readExpression(scanner);
    return { is: 'choice', condition, yes, no, from: condition.from, to: no.to };
  });
}

function readOperation(scanner: HclScanner, level: number): Expression {
  const signs = LEVELS[level];
  if (signs === undefined) return readOperand(scanner);
  const first = readOperation(scanner, level + 1);
  const rest: [string, Expression][] = [];
  for (let sign = scanner.take(signs); sign !== undefined; sign = scanner.take(signs))
    rest.push([sign, readOperation(scanner, level + 1)]);
  return rest.length === 0 ? first : { is: 'operation', first, rest, from: first.from, to: scanner.at };
}

function readOperand(scanner: HclScanner): Expression {
  const from = scanner.skip();
  const placed = (form: Form): Expression => ({ ...form, from, to: scanner.at });
  const sign = scanner.match(/[!-]/y);
  if (sign !== undefined) return placed({ is: 'prefix', sign, operand: scanner.nested(() => readOperand(scanner)) });
  const of = placed(readTerm(scanner));
  const steps: Expression[] = [];
  let isSplat = false;
  for (;;) {
    if (scanner.take(/\.\*|\[\s*\*\s*\]/y) !== undefined) isSplat = true;
    else if (scanner.take(/\.(?!\.)/y) !== undefined)
      steps.push(placed({ is: 'literal', value: scanner.match(/\d+/y) ?? scanner.need(NAME) }));
    else if (scanner.take(/\[/y) !== undefined) steps.push(readUntil(scanner, /\]/y));
    else if (isSplat) return placed({ is: 'other' });
    else return steps.length === 0 ? of : placed({ is: 'path', of, steps });
  }
}

/** Reads an expression that can span lines, and the bracket that closes it. */
function readUntil(scanner: HclScanner, end: RegExp): Expression {
  return scanner.nested(() => {
    const inner = readExpression(scanner);
    scanner.need(end);
    return inner;
  }, true);
}

function readTerm(scanner: HclScanner): Form {
  const number = scanner.match(/\d+(?:\.\d+)?(?:e[+-]?\d+)?/iy);
  if (number !== undefined) return { is: 'literal', value: numberOf(number) };
  const start = scanner.match(/["([{]|<<-?[\w-]+\n/y);
  if (start === '"') return readQuoted(scanner);
  if (start === '(') return { is: 'group', inner: readUntil(scanner, /\)/y) };
  if (start === '[') return scanner.nested(() => readLoop(scanner, /\]/y) ?? readList(scanner, /\]/y), true);
  if (start === '{') return scanner.nested(() => readLoop(scanner, /\}/y), true) ?? readObject(scanner);
  if (start !== undefined) return readHeredoc(scanner, start);
  const name = scanner.need(NAME) + (scanner.match(/(?:::[\w-]+)+/y) ?? '');
  if (scanner.take(/\(/y) !== undefined) {
    const given = scanner.nested(() => readList(scanner, /\)/y), true);
    return given.is === 'list' ? { is: 'call', name, given: given.items } : given;
  }
  return WORDS.has(name) ? { is: 'literal', value: WORDS.get(name) ?? null } : { is: 'name', name };
}

/**
 * Parses a number. An integer that JavaScript would round stays a string, so that it is exact in a name or a subject.
 */
function numberOf(written: string): number | string {
  return /^\d+$/.test(written) && !Number.isSafeInteger(Number(written)) ? BigInt(written).toString() : Number(written);
}

function readList(scanner: HclScanner, end: RegExp): Form {
  const items: Expression[] = [];
  while (scanner.take(end) === undefined) {
    items.push(readExpression(scanner));
    const after = scanner.take(/,|\.{3}/y);
    if (after === ',') continue;
    scanner.need(end);
    return after === undefined ? { is: 'list', items } : { is: 'other' };
  }
  return { is: 'list', items };
}

function readObject(scanner: HclScanner): Form {
  const entries: [Expression, Expression][] = [];
  scanner.nested(() => {
    for (scanner.skip(true); scanner.match(/\}/y) === undefined; scanner.skip(true)) {
      const key = readExpression(scanner);
      scanner.need(/[=:]/y);
      // A bare name is a literal key, not a reference.
      entries.push([key.is === 'name' ? { ...key, is: 'literal', value: key.name } : key, readExpression(scanner)]);
      scanner.need(/[,\n]|(?=\})/y);
    }
  }, false);
  return { is: 'object', entries };
}

/** Reads a `for` expression after its opening bracket; `undefined` if none begins here. */
function readLoop(scanner: HclScanner, end: RegExp): Form | undefined {
  if (scanner.take(/for\s+(?=[\p{L}_])/uy) === undefined) return undefined;
  const names = [scanner.need(NAME), ...(scanner.take(/,/y) === undefined ? [] : [scanner.need(NAME)])];
  scanner.need(/in\b/y);
  const over = readExpression(scanner);
  scanner.need(/:/y);
  const first = readExpression(scanner);
  const result = scanner.take(/=>/y) === undefined ? { value: first } : { key: first, value: readExpression(scanner) };
  const isGrouped = scanner.take(/\.{3}/y) !== undefined;
  const filter = scanner.take(/if\b/y) === undefined ? {} : { condition: readExpression(scanner) };
  scanner.need(end);
  return isGrouped ? { is: 'other' } : { is: 'loop', names, over, ...result, ...filter };
}

const IN_QUOTES = /(?:[^"\\\n$%]+|\\.|\$\$\{|%%\{|[$%](?!\{))+/y;
const IN_HEREDOC = /(?:[^\n$%]+|\$\$\{|%%\{|[$%](?!\{))+|\n/y;

function readQuoted(scanner: HclScanner): Form {
  const literal = (): string | undefined => scanner.match(IN_QUOTES)?.replaceAll(ESCAPE, unescaped);
  return readTemplate(scanner, literal, () => scanner.match(/"/y) !== undefined);
}

/** @param start the line that begins the heredoc, such as `<<-EOT` */
function readHeredoc(scanner: HclScanner, start: string): Form {
  const { text, at: from } = scanner;
  const last = new RegExp(String.raw`^[ \t]*${start.replace(/^<<-?/, '').trim()}[ \t]*$`, 'gm');
  last.lastIndex = from;
  const end = last.exec(text)?.index;
  if (end === undefined) {
    scanner.at = text.length;
    return scanner.fail();
  }
  // With `<<-`, Terraform removes the indentation that all lines share.
  const indents = start.startsWith('<<-') ? (text.slice(from, end).match(/^[ \t]*(?=\S)/gm) ?? []) : [];
  const shared = indents.reduce((least, { length }) => Math.min(least, length), indents[0]?.length ?? 0);
  const indent = new RegExp(`[ \\t]{0,${shared}}`, 'y');
  const literal = (): string | undefined => {
    if (text[scanner.at - 1] === '\n') scanner.match(indent);
    return scanner.match(IN_HEREDOC)?.replaceAll(/([$%])\1\{/g, unescaped);
  };
  const form = readTemplate(scanner, literal, () => scanner.at >= end);
  scanner.at = last.lastIndex;
  return form;
}

function readTemplate(scanner: HclScanner, literal: () => string | undefined, isOver: () => boolean): Form {
  const parts: (string | Expression)[] = [];
  let isPlain = true;
  while (!isOver()) {
    const text = literal();
    if (text !== undefined) {
      parts.push(text);
      continue;
    }
    const start = scanner.match(/\$\{~?|%\{~?\s*(?:if\b|for\s[\w\s,-]+?\sin\b|(?:else|endif|endfor)\s*~?\})/y);
    if (start === undefined) return scanner.fail();
    if (!start.endsWith('}')) parts.push(readUntil(scanner, /~?\}/y));
    // Directives, and the `~` that strips blanks, are not evaluated.
    isPlain &&= start === '${' && scanner.text[scanner.at - 2] !== '~';
  }
  return isPlain ? { is: 'template', parts } : { is: 'other' };
}

const ESCAPE = /\\(?:u[0-9a-fA-F]{4}|U00(?:0[0-9a-fA-F]|10)[0-9a-fA-F]{4}|.)|\$\$\{|%%\{/g;
const LETTERS: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', '${': ESCAPED_OPENING };

function unescaped(escape: string): string {
  const rest = escape.slice(1);
  return rest.length > 2 ? String.fromCodePoint(Number.parseInt(rest.slice(1), 16)) : (LETTERS[rest] ?? rest);
}
