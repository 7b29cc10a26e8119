import type { TestExpression } from 'unbash';
import { apply } from './arithmetic.ts';
import { expandPattern, expandValue } from './expand.ts';
import { MAX_MATCHED } from './parameters.ts';
import type { Status } from './scope.ts';
import type { Shell } from './shell.ts';
import { isCertain, textOf, type Value } from './value.ts';

const COMPARISONS: Record<string, string> = {
  '-eq': '==',
  '-ne': '!=',
  '-lt': '<',
  '-le': '<=',
  '-gt': '>',
  '-ge': '>=',
};
const OPPOSITE = {
  ok: 'failed',
  failed: 'ok',
  likely: 'unlikely',
  unlikely: 'likely',
  chosen: 'chosen',
  unknown: 'unknown',
} as const;

export const statusOf = (isTrue: boolean): Status => (isTrue ? 'ok' : 'failed');

export const not = (status: Status): Status => OPPOSITE[status];

/** The status of `((…))` with this value. */
export function statusOfNumber(value: Value): Status {
  return isCertain(value) ? statusOf(textOf(value) !== '0') : 'unknown';
}

/** The status of `test` or `[` with these arguments. It is decided only by texts that the script itself gives. */
export function test(args: readonly Value[]): Status {
  const [first = '', second = '', third] = args.map(textOf);
  if (first === '!' && args.length > 1) return not(test(args.slice(1)));
  if (args.length === 2 && /^-[nz]$/.test(first)) {
    const value = args[1] ?? [];
    // A known part makes a text not empty, whatever its other parts are. A default does not.
    const hasText = value.some(({ text, open }) => text !== '' && !open) && value.every(({ doubt }) => !doubt);
    return hasText || isCertain(value) ? statusOf(hasText === (first === '-n')) : undecided([value]);
  }
  if (!args.every(isCertain)) return args.length === 2 ? 'unknown' : undecided(args);
  if (args.length < 2) return statusOf(first !== '');
  if (args.length !== 3) return 'unknown';
  if (/^(?:==?|!=)$/.test(second)) return statusOf((first === third) === (second !== '!='));
  return second in COMPARISONS
    ? statusOfNumber(apply(COMPARISONS[second] ?? '', args[0] ?? [], args[2] ?? []))
    : 'unknown';
}

/** The status of `[[ … ]]`. */
export function testExpression(node: TestExpression, shell: Shell): Status {
  switch (node.type) {
    case 'TestGroup':
      return testExpression(node.expression, shell);
    case 'TestNot':
      return node.negations.reduce(not, testExpression(node.operand, shell));
    case 'TestUnary':
      return test([[{ text: node.operator }], expandValue(node.operand, shell)]);
    case 'TestBinary': {
      const left = expandValue(node.left, shell);
      if (node.operator === '=~') return matches(left, [regularExpressionOf(node.right.text)]);
      if (!/^(?:==?|!=)$/.test(node.operator))
        return test([left, [{ text: node.operator }], expandValue(node.right, shell)]);
      const status = matches(left, [expandPattern(node.right, shell)]);
      return node.operator === '!=' ? not(status) : status;
    }
    case 'TestLogical': {
      const statuses = node.operands.map((operand) => testExpression(operand, shell));
      const deciding = statusOf(node.operator === '||');
      return statuses.includes(deciding)
        ? deciding
        : (statuses.find((status) => status !== not(deciding)) ?? not(deciding));
    }
  }
}

/** Whether a value matches one of the patterns of `expandPattern`. */
export function matches(value: Value, patterns: readonly (string | null)[]): Status {
  if (patterns.includes('.*')) return 'ok';
  if (!isCertain(value) || textOf(value).length > MAX_MATCHED) return undecided([value]);
  if (patterns.some((pattern) => pattern !== null && new RegExp(`^${pattern}$`, 's').test(textOf(value)))) return 'ok';
  return patterns.includes(null) ? 'unknown' : 'failed';
}

function undecided(values: readonly Value[]): Status {
  const isChosen = values.flat().some(({ open, doubt }) => open === 'environment' || doubt !== undefined);
  return isChosen ? 'chosen' : 'unknown';
}

/** The right side of `=~` as a pattern for `matches`; `null` if it has groups, variables or quotes. */
function regularExpressionOf(written: string): string | null {
  const plain = written.replaceAll('[[:space:]]', '\\s');
  if (!/^\^?(?:(?:[\w#-]|\\[s.#]|\.)[*+?]?){0,6}\$?$/.test(plain)) return null;
  return `${plain.startsWith('^') ? '' : '.*'}${plain}${plain.endsWith('$') ? '' : '.*'}`;
}
