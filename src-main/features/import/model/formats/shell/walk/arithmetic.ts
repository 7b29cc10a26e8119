import type { ArithmeticExpression, ArithmeticWord } from 'unbash';
import type { Shell } from './shell.ts';
import { derived, isOpen, known, textOf, unknown, type Value } from './value.ts';

const OPERATORS: Record<string, (a: number, b: number) => number | boolean> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => Math.trunc(a / b),
  '%': (a, b) => a % b,
  '**': (a, b) => a ** b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '': (_, b) => b,
};

const UNKNOWN = unknown('$((…))');

/**
 * The value of `$((…))`, with its assignments.
 *
 * @param valueOf expands a word with `$` in it
 */
export function calculate(
  node: ArithmeticExpression | undefined,
  shell: Shell,
  valueOf: (word: ArithmeticWord) => Value,
): Value {
  const of = (inner: ArithmeticExpression) => calculate(inner, shell, valueOf);
  const assign = (target: ArithmeticExpression, value: Value): Value => {
    if (target.type === 'ArithmeticWord' && /^\w+$/.test(target.value)) shell.set(target.value, value);
    else shell.skip(target, 'this assignment');
    return value;
  };
  if (node?.type === 'ArithmeticGroup') return of(node.expression);
  if (node?.type === 'ArithmeticWord')
    return /^[A-Za-z_]\w*$/.test(node.value) ? (shell.get(node.value) ?? UNKNOWN) : valueOf(node);
  if (node?.type === 'ArithmeticBinary') {
    const [, operator] = /^([-+*/%]?)=$/.exec(node.operator) ?? [];
    const result = apply(operator ?? node.operator, operator === '' ? known('0') : of(node.left), of(node.right));
    return operator === undefined ? result : assign(node.left, result);
  }
  if (node?.type !== 'ArithmeticUnary') return UNKNOWN;
  const operand = of(node.operand);
  if (node.operator.length === 1) return apply(node.operator, known('0'), operand);
  const result = assign(node.operand, apply(node.operator.slice(1), operand, known('1')));
  return node.prefix ? result : operand;
}

/** Applies an operator to two whole numbers. A comparison gives 1 or 0. */
export function apply(operator: string, left: Value, right: Value): Value {
  // A number with a leading zero is octal.
  const [a = NaN, b = NaN] = [left, right].map((one) =>
    !isOpen(one) && /^-?(?:0|[1-9]\d*)$/.test(textOf(one)) ? Number(textOf(one)) : NaN,
  );
  const result = Number.isNaN(a + b) ? NaN : Number(OPERATORS[operator]?.(a, b));
  // Nanoseconds pass 2^53, where only some products are still exact.
  const isExact =
    Number.isSafeInteger(result) ||
    (operator === '*' && Math.abs(result) < 2 ** 63 && BigInt(result) === BigInt(a) * BigInt(b));
  return isExact ? derived(BigInt(result).toString(), left, right) : UNKNOWN;
}
