import type { ArithmeticExpression, Word, WordPart } from 'unbash';
import { variableDefault } from '../../../remarks/open-variables.ts';
import { remark } from '../../../remarks/remark.ts';
import { calculate } from './arithmetic.ts';
import { changed, valuesOf, type Parameter, type Words } from './parameters.ts';
import type { Shell } from './shell.ts';
import {
  derived,
  isCertain,
  isOpen,
  joinValues,
  known,
  splitValue,
  textOf,
  trimEnd,
  UNKNOWN_OUTPUT,
  unknown,
  type Piece,
  type Value,
} from './value.ts';

type Parts = Pick<Word, 'value' | 'parts' | 'pos'>;

/** Matches the names of the first tokens of NATS's own subjects, which a shell takes for variables. */
const OF_NATS = /^(?:JS|KV|O|SYS)$/;
/** A script can double a list with each line, so longer ones count as unknown. */
const [MAX_BRACED, MAX_WORDS] = [1_000, 20_000];

/** The words that a command gets for the written ones. */
export function expandWords(words: readonly Word[], shell: Shell): Value[] {
  const fields = new Fields(shell, true);
  for (const parts of words.flatMap((word) => withBraces(partsOf(word)))) {
    fields.addParts(parts, false);
    fields.endWord();
  }
  return fields.words.length > MAX_WORDS ? [unknown('$(…)')] : fields.words;
}

/** The one value of a word that is not split, as in an assignment or a here-document. */
export function expandValue(word: Parts, shell: Shell): Value {
  const fields = new Fields(shell, false);
  fields.addParts(partsOf(word), false);
  fields.endWord();
  return joinValues(fields.words, ' ');
}

/** The value of parts that are read as in double quotes. */
export function expandQuoted(parts: readonly WordPart[], shell: Shell): Value {
  const fields = new Fields(shell, false);
  fields.addParts(parts, true);
  fields.endWord();
  return joinValues(fields.words, ' ');
}

/** A pattern of `case` or of a parameter expansion as a regular expression; `null` if it is not known. */
export function expandPattern(word: Word, shell: Shell): string | null {
  const parts = partsOf(word).map((part) => {
    if (part.type === 'Glob')
      return {
        star: '.*',
        question: '.',
        bracket: /^\[[\w-]+\]$/.test(part.text) && isRange(part.text) ? part.text : null,
      }[part.kind];
    const value = part.type === 'ExtendedGlob' ? [UNKNOWN_OUTPUT] : expandValue({ ...word, parts: [part] }, shell);
    const isPattern =
      !part.type.endsWith('Quoted') && /(?<!\\)[*?[]/.test(part.type === 'Literal' ? part.text : textOf(value));
    return isCertain(value) && !isPattern ? textOf(value).replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&') : null;
  });
  return parts.includes(null) || parts.filter((part) => part === '.*').length > 3 ? null : parts.join('');
}

export function expandNumber(node: ArithmeticExpression | undefined, shell: Shell): Value {
  return calculate(node, shell, (word) => {
    // The parser gives a word that is only a variable no parts.
    const isVariable = word.parts === undefined && /^\$\w+$/.test(word.value);
    return expandValue(
      isVariable ? { ...word, parts: [{ ...word, type: 'SimpleExpansion', text: word.value }] } : word,
      shell,
    );
  });
}

export function wordsOf(shell: Shell): Words {
  return { valueOf: (word) => expandValue(word, shell), patternOf: (word) => expandPattern(word, shell) };
}

/** Splits a value as `IFS` says. Blanks at the ends give empty parts. */
export function splitFields(value: Value, shell: Shell): Value[] {
  const ifs = shell.get('IFS') ?? known(' \t\n');
  if (isOpen(ifs)) return [unknown(textOf(value))];
  const classOf = (letters: RegExp) =>
    `[${(textOf(ifs).match(letters) ?? []).join('').replaceAll(/[\\\]^-]/g, '\\$&')}]`;
  const [blanks, others] = [classOf(/\s/g), classOf(/\S/g)];
  const parts = splitValue(value, new RegExp(`${blanks}*${others}${blanks}*|${blanks}+`));
  // Only a separator that is no blank can end an empty field.
  const isLeading = new RegExp(`^${blanks}*${others}`).test(textOf(value));
  return isLeading ? parts.with(0, [KEPT]) : parts;
}

/** Marks a field that stays although it is empty. */
const KEPT: Piece = { text: '' };

/** Builds the words of a command from the parts of the written ones. */
class Fields {
  readonly words: Value[] = [];
  readonly #shell: Shell;
  readonly #splits: boolean;
  #word: Piece[] = [];
  /** Whether the word has anything, which can be an empty text in quotes. */
  #hasBegun = false;

  constructor(shell: Shell, splits: boolean) {
    this.#shell = shell;
    this.#splits = splits && !shell.options.has('nosplit');
  }

  /** @param isOperand whether the parts are the text of `${NAME:-text}`, which is split like a value */
  addParts(parts: readonly WordPart[], isQuoted: boolean, isOperand = false): void {
    for (const [at, part] of parts.entries()) this.#addPart(part, isQuoted, isOperand, parts[at + 1]);
  }

  endWord(): void {
    // An empty default gives no word, but the design depends on it.
    if (this.#hasBegun) this.words.push(this.#word);
    else if (this.words.length > 0) this.words.push([...(this.words.pop() ?? []), ...this.#word]);
    [this.#word, this.#hasBegun] = [[], false];
  }

  #addPart(part: WordPart, isQuoted: boolean, isOperand: boolean, next?: WordPart): void {
    const shell = this.#shell;
    const { script } = shell.frame;
    switch (part.type) {
      case 'Literal':
        return this.#add([script.restore(part.value)], isQuoted || !isOperand);
      case 'SingleQuoted':
      case 'AnsiCQuoted':
        return this.#add([script.restore(isQuoted && part.type === 'SingleQuoted' ? part.text : part.value)], true);
      case 'DoubleQuoted':
      case 'LocaleString':
        return this.addParts(part.parts, true);
      case 'Glob':
        return this.#add([script.restore(part.text)], true);
      case 'BraceExpansion':
        return this.#add([this.#splits ? unknown('{…}') : script.restore(part.text)], true);
      case 'SimpleExpansion': {
        const parameter = part.text.slice(1);
        if (!OF_NATS.test(parameter) || shell.scope.variables.has(parameter) || !next?.text.startsWith('.'))
          return this.#addParameter({ ...part, parameter }, isQuoted);
        return this.#add(
          [[{ text: part.text, doubt: remark('unquoted-dollar', shell.lineOf(part), { written: part.text }) }]],
          true,
        );
      }
      case 'ParameterExpansion':
        return this.#addParameter(part, isQuoted);
      case 'ArithmeticExpansion':
        return this.#add([expandNumber(part.expression, shell)], isQuoted);
      case 'CommandExpansion': {
        const printed = shell.substitute(part.script);
        return this.#add(
          [printed.includes(UNKNOWN_OUTPUT) ? this.#unknown(part.text) : trimEnd(printed, /\n+$/)],
          isQuoted,
        );
      }
      case 'ProcessSubstitution': {
        const path = `/dev/fd/${63 - this.words.filter((word) => textOf(word).includes('/dev/fd/')).length}`;
        const printed = shell.substitute(part.script);
        shell.scope.files.set(path, printed);
        return this.#add([known(path)], true);
      }
      case 'ExtendedGlob':
        return this.#add([this.#unknown(part.text)], true);
    }
  }

  #addParameter(part: Parameter, isQuoted: boolean): void {
    const shell = this.#shell;
    if (part.parameter.startsWith('HELD_')) return this.#addHeld(part, isQuoted);
    const words = wordsOf(shell);
    const { operation, prefix, parameter } = part;
    const values = valuesOf(part, shell, words);
    const isAll = /^[@*]$/.test(part.index?.text ?? parameter);
    if (operation?.type === 'Default' && prefix === undefined)
      return this.#addDefault(part, operation, values, isQuoted);
    if (
      operation?.type === 'Slice' &&
      parameter === '@' &&
      !operation.length &&
      /^[1-9]$/.test(operation.offset.text) &&
      !values.some(isOpen)
    )
      return this.#add(values.slice(Number(operation.offset.text) - 1), isQuoted);
    if (operation !== undefined || (prefix === '#' && !isAll))
      return this.#add(
        (values.length > 0 || isAll ? values : [[]]).map(
          (value) => changed(value, part, words) ?? this.#unknown(part.text),
        ),
        isQuoted,
      );
    if (values.length === 0 && !isAll) return this.#add([shell.options.has('u') ? unknown(part.text) : []], isQuoted);
    const isJoined = isQuoted && (part.index?.text ?? parameter) === '*';
    this.#add(isJoined ? [joinValues(values, textOf(shell.get('IFS') ?? known(' ')).slice(0, 1))] : values, isQuoted);
  }

  #addDefault(
    part: Parameter,
    { operator, operand }: { operator: string; operand: Word },
    values: Value[],
    isQuoted: boolean,
  ): void {
    const shell = this.#shell;
    const [value] = values;
    const isFromOutside = value?.length === 1 && value[0]?.open === 'environment';
    const hasText = values.some((one) => one.some(({ text, open }) => text !== '' && !open));
    if (!isFromOutside && !hasText && values.some(isOpen)) return this.#add([this.#unknown(part.text)], isQuoted);
    const isSet = !isFromOutside && (operator.startsWith(':') ? hasText : value !== undefined);
    if (operator.endsWith('?'))
      return this.#add(isSet || isFromOutside ? values : [this.#unknown(part.text)], isQuoted);
    if (isSet && !operator.endsWith('+')) return this.#add(values, isQuoted);
    const doubts = isFromOutside
      ? [{ text: '', doubt: defaultOf(part, operator, operand, shell) }]
      : derived('', ...values).slice(1);
    if (operator.endsWith('=')) {
      shell.set(part.parameter, [...expandValue(operand, shell), ...doubts]);
      return this.#add([shell.get(part.parameter) ?? []], isQuoted);
    }
    this.#word.push(...doubts);
    this.#hasBegun ||= isQuoted;
    if (isSet || !operator.endsWith('+')) this.addParts(partsOf(operand), isQuoted, true);
  }

  #addHeld(part: Parameter, isQuoted: boolean): void {
    const value = this.#shell.frame.script.restore(part.text);
    const doubt = remark('unquoted-wildcard', this.#shell.lineOf(part));
    const isRedirection = textOf(value) === '>' && !isQuoted && !this.#shell.options.has('nosplit');
    this.#add([isRedirection ? [{ text: '>', doubt }] : value], isQuoted || textOf(value).startsWith('<'));
  }

  /** Adds values. Each after the first begins a new word. */
  #add(values: readonly Value[], isWhole: boolean): void {
    for (const [at, value] of values.entries()) {
      if (at > 0) this.endWord();
      const parts = isWhole || !this.#splits ? [value] : splitFields(value, this.#shell);
      for (const [index, part] of parts.entries()) {
        if (index > 0) this.endWord();
        this.#word.push(...part);
        this.#hasBegun ||=
          isWhole || textOf(part) !== '' || part.includes(KEPT) || (index > 0 && index < parts.length - 1);
      }
    }
  }

  /** The readers of options split at commas, and JSON has quotes, so an open text must have neither. */
  #unknown(written: string): Value {
    const text = textOf(this.#shell.frame.script.restore(written));
    return unknown(
      /^(?:\$\([^()]*\)|\$\{[^{}]*\}|`[^`]*`)$/.test(text) && !/[,"\\\n]|.{80}/.test(text) ? text : '$(…)',
    );
  }
}

/** Says that a variable of the environment is taken as unset. The account shows no default that can be a secret. */
function defaultOf({ parameter: variable, pos }: Parameter, operator: string, operand: Word, shell: Shell) {
  const line = shell.lineOf({ pos });
  if (/^\d/.test(variable)) return remark('argument-default', line, { number: variable });
  if (operator.endsWith('+') || operand.value === '') return remark('empty-default', line, { variable });
  return variableDefault(variable, textOf(shell.frame.script.restore(operand.value)), line);
}

function partsOf({ parts, value, pos }: Parts): readonly WordPart[] {
  return parts ?? [{ type: 'Literal', value, text: value, pos, end: pos }];
}

/** Expands `{a,b}` and `{1..3}` into several words. */
function withBraces(parts: readonly WordPart[]): (readonly WordPart[])[] {
  const at = parts.findIndex(
    (part) =>
      part.type === 'BraceExpansion' &&
      /^\{(?:[\w.*/-]*(?:,[\w.*/-]*)+|(?:0|[1-9]\d*)\.\.(?:0|[1-9]\d*))\}$/.test(part.text),
  );
  const part = parts[at];
  // After `$NAME`, the text would become a part of the name.
  if (part === undefined || parts[at - 1]?.type === 'SimpleExpansion') return [parts];
  const inner = part.text.slice(1, -1);
  const [from = 0, to = 0] = inner.split('..').map(Number);
  if (!inner.includes(',') && Math.abs(to - from) >= MAX_BRACED) return [parts];
  const texts = inner.includes(',')
    ? inner.split(',')
    : Array.from({ length: Math.abs(to - from) + 1 }, (_, step) => String(from + step * Math.sign(to - from)));
  const rests = withBraces(parts.slice(at + 1));
  if (texts.length * rests.length > MAX_BRACED) return [parts];
  return texts.flatMap((value) =>
    rests.map((rest) => [...parts.slice(0, at), ...partsOf({ value, pos: part.pos }), ...rest]),
  );
}

/** Whether each range of a class such as `[a-z]` goes upwards. */
function isRange(text: string): boolean {
  return [...text.matchAll(/(\w)-(\w)/g)].every(([, from = '', to = '']) => from <= to);
}
