/** Patterns for the numbers of YAML 1.2 (core schema). */

const NUMBER = /^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?$/;
const OTHER_NUMBER = /^(?:0o[0-7]+|0x[\da-fA-F]+)$/;
const INFINITE = /^[-+]?\.(?:inf|Inf|INF)$/;
const NOT_A_NUMBER = /^\.(?:nan|NaN|NAN)$/;
/**
 * Matches text that can be a plain (unquoted) scalar: a single line whose first character has no special meaning in
 * YAML.
 */
const PLAIN = /^(?:[^\s,[\]{}#&*!|>'"%@`?:-]|[?:-](?=\S))[^\p{Cc}\p{Cs}\p{Zl}\p{Zp}\ufeff]*$/u;
const NOT_PLAIN = /: | #|:$|\s$/;
/** Matches the usual plain scalar, which needs no further checks: ASCII without a colon or a hash. */
const EASY = /^[A-Za-z_$/(][ !"$-9;-~]*$/;
/** Length of the longest word with a special meaning, `false`. */
const LONGEST_WORD = 5;

/** The value of a plain scalar; `undefined` if only the full YAML parser can decide. */
export function readPlainScalar(text: string): string | number | boolean | null | undefined {
  if (text.length > LONGEST_WORD && EASY.test(text) && text.charCodeAt(text.length - 1) !== 32) return text;
  switch (text) {
    case '':
    case '~':
    case 'null':
    case 'Null':
    case 'NULL':
      return null;
    case 'true':
    case 'True':
    case 'TRUE':
      return true;
    case 'false':
    case 'False':
    case 'FALSE':
      return false;
  }
  const first = text.charCodeAt(0);
  // Only a text that begins with a digit, a sign or a point can be a number.
  if (first >= 43 && first <= 57) {
    if (NUMBER.test(text) || OTHER_NUMBER.test(text)) return Number(text);
    if (INFINITE.test(text)) return first === 45 ? -Infinity : Infinity;
    if (NOT_A_NUMBER.test(text)) return Number.NaN;
  }
  return PLAIN.test(text) && !NOT_PLAIN.test(text) ? text : undefined;
}
