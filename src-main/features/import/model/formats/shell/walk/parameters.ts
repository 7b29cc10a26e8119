import type { ParameterExpansionPart, Word } from 'unbash';
import type { Shell } from './shell.ts';
import { derived, isOpen, known, textOf, unknown, type Value } from './value.ts';

/** What a parameter expansion says. `$NAME` has only its name. */
export type Parameter = Pick<ParameterExpansionPart, 'parameter' | 'pos' | 'text'> &
  Partial<Pick<ParameterExpansionPart, 'prefix' | 'index' | 'operation'>>;

/** Expands the words inside a parameter expansion. */
export interface Words {
  valueOf(word: Word): Value;
  /** As a regular expression; `null` if it is not known. */
  patternOf(word: Word): string | null;
}

/** The values of a parameter before its operation: several for `$@` and `${A[@]}`, and none if it is unset. */
export function valuesOf({ parameter, prefix, index, text }: Parameter, shell: Shell, words: Words): Value[] {
  const { args, variables } = shell.scope;
  const fromOutside = [unknown(/^\$\{?\w+(?:\[[@*]\])?\}?$/.test(text) ? text : `$${parameter}`, 'environment')];
  const isAll = /^[@*]$/.test(index?.text ?? parameter);
  if (/^[@*#]$|^[1-9]\d*$/.test(parameter)) {
    const call = shell.frame.calls.at(-1);
    if (call) call.usesArgs = true;
    // An argument such as "$@" of the script can be any number of arguments.
    const rest = args?.findIndex((arg) => isOpen(arg) && textOf(arg).includes('$@')) ?? 0;
    if (args === null || (rest >= 0 && !isAll && !(Number(parameter) <= rest))) return fromOutside;
    if (parameter === '#' || (isAll && prefix === '#'))
      return [args.some(isOpen) ? unknown(text) : known(String(args.length))];
    return isAll ? [...args] : args.slice(Number(parameter) - 1, Number(parameter));
  }
  const variable = variables.get(parameter);
  if (variable === undefined) return fromOutside;
  const { items, isAssociative } = variable;
  // The last item of an array can stand for any number of them.
  const isEndOpen = isOpen([...items.values()].at(-1) ?? []);
  if (prefix === '!') return isAll && (!isEndOpen || isAssociative) ? [...items.keys()].map(known) : [unknown(text)];
  if (isAll && prefix === '#') return [isEndOpen ? unknown(text) : known(String(items.size))];
  if (isAll) return [...items.values()];
  const key = index === undefined ? known('0') : keyOf(index, isAssociative, shell, words);
  const item = isOpen(key) ? undefined : items.get(textOf(key));
  if (item === undefined) return isOpen(key) || isEndOpen ? [unknown(text)] : [];
  return [[...item, ...derived('', key).slice(1)]];
}

/** The key of an item. The index of a plain array is a number, or the name of a variable that has one. */
export function keyOf(index: Word, isAssociative: boolean | undefined, shell: Shell, words: Words): Value {
  const written = words.valueOf(index);
  const key = isAssociative ? written : (shell.get(textOf(written)) ?? written);
  return isAssociative || /^\d+$/.test(textOf(key)) ? key : unknown(index.text);
}

/** Applies an operation that changes a text, such as `${NAME%.json}`; `null` if Jetlab cannot. */
export function changed(value: Value, { operation, prefix }: Parameter, words: Words): Value | null {
  if (isOpen(value)) return null;
  const text = textOf(value);
  if (prefix === '#') return derived(String([...text].length), value);
  if (operation?.type === 'CaseModification' && !operation.operand?.text) {
    const end = operation.operator.length === 1 ? 1 : text.length;
    const start = text.slice(0, end);
    return derived(
      (operation.operator.startsWith('^') ? start.toUpperCase() : start.toLowerCase()) + text.slice(end),
      value,
    );
  }
  if (operation?.type === 'Remove') {
    const pattern = words.patternOf(operation.operand);
    if (pattern === null || text.length > MAX_MATCHED) return null;
    const [whole, isStart] = [new RegExp(`^${pattern}$`, 's'), operation.operator.startsWith('#')];
    const lengths = Array.from({ length: text.length + 1 }, (_, length) => length);
    const matches = (length: number) => whole.test(isStart ? text.slice(0, length) : text.slice(text.length - length));
    const length = (operation.operator.length === 1 ? lengths.find(matches) : lengths.findLast(matches)) ?? 0;
    return derived(isStart ? text.slice(length) : text.slice(0, text.length - length), value);
  }
  if (operation?.type !== 'Replace' || !/^\/+$/.test(operation.operator)) return null;
  const [pattern, replacement] = [words.patternOf(operation.pattern), words.valueOf(operation.replacement)];
  if (!pattern || isOpen(replacement) || textOf(replacement).includes('&') || text.length > MAX_MATCHED) return null;
  const search = new RegExp(pattern, operation.operator === '//' ? 'gs' : 's');
  return derived(
    text.replace(search, (match) => match && textOf(replacement)),
    value,
    replacement,
  );
}

/** Patterns are tried only on texts up to this length, because each `*` multiplies the time. */
export const MAX_MATCHED = 300;
