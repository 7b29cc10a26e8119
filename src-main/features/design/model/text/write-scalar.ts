/** Matches the forms in which Jetlab writes a number. */
const WRITTEN_NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[-+]?\d+)?$/;
/** Texts that YAML 1.2, or YAML 1.1 in other tools, could read as another type. */
const AMBIGUOUS = /^(?:[-+.]?\d|[-+]?\.(?:inf|nan|\d)|(?:null|true|false|yes|no|on|off|y|n)$|~)/i;
/** Matches `7d`, `1h30m`, `2.5ms` and `2%`. They need no quotes, because both YAML 1.1 and 1.2 read them as strings. */
const QUANTITY = /^(?:\d+(?:\.\d+)?(?:ns|us|ms|d|h|m|s|%))+$/;
/** Matches a single line of printable characters whose first character has no special meaning in YAML. */
const PLAIN_BLOCK = /^[A-Za-z_$/(\u00a1-\ud7ff\ue000-\ufefe\uff00-\ufffd][^\p{Cc}\p{Cs}\p{Zl}\p{Zp}\ufeff]*$/u;
/** Matches what would end a text without quotes, or begin a comment. */
const ENDS_PLAIN = /: | #|:$|\s$|^\s/;

const isPlain = (text: string): boolean => PLAIN_BLOCK.test(text) && !ENDS_PLAIN.test(text);

/**
 * Formats a scalar as YAML, with quotes if needed. `inFlow` means inside brackets, where more characters need quotes.
 */
export function writeScalar(value: string | number | boolean | null, inFlow = false): string {
  if (typeof value === 'number') return Number.isFinite(value) ? writeNumber(value) : JSON.stringify(String(value));
  if (typeof value !== 'string') return String(value);
  if (QUANTITY.test(value)) return value;
  if (AMBIGUOUS.test(value) || !isPlain(value)) return quoteDouble(value);
  return inFlow && /[[\]{},]|^\?/.test(value) ? quoteDouble(value) : value;
}

function writeNumber(value: number): string {
  const text = Object.is(value, -0) ? '0' : String(value);
  return WRITTEN_NUMBER.test(text) ? text : JSON.stringify(value).replace('e+', 'e');
}

/**
 * Formats a text as a double-quoted YAML scalar. Uses JSON's quoting, which is valid YAML, and also escapes the
 * characters that YAML 1.1 and some editors treat as line breaks.
 */
function quoteDouble(text: string): string {
  return JSON.stringify(text).replace(
    /[\u007f-\u009f\u2028\u2029\ufeff]/g,
    (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
