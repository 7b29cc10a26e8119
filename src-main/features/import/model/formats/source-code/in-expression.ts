/** Matches the innermost call that is still open. Its groups are the name and the earlier arguments. */
const OPEN_CALL = /([\w.:]+!?)\(((?:[^()]|\([^()]*\))*)$/;
/** Matches the names of functions that take a subject as it is, or collect or format subjects. */
const KEEPS_VALUE =
  /publish|subscribe|request|pattern|listener|freeze|sprintf|format|(?:^|(?<!map)\.)of$|(?:list|set|array)of$|aslist|string::from/i;
/** Matches the name of an enum constant, whose first argument is its value. */
const ENUM_CONSTANT = /^[A-Z][A-Z\d_]*$/;
/** Matches a choice between values, or a macro of C, before a string. */
const CHOICE_BEFORE = /(?:\|\||\?[?:]?|\b(?:or|else)|\?\s[^?]*:|=\s*[A-Z][A-Z\d_]+)\s+[f$]?$/;
/** Matches a condition, a macro of C, or an adjacent string that the compiler joins, after a string. */
const MORE_AFTER = /^\s*(?:if\s.*\selse\b|[A-Z][A-Z\d_]+\s*[;,)"]|["'][\w./])/;

/** Matches the rest of a list whose items the program joins, changes or adds to. */
const CHANGED_LIST = /^[^\]]*\]\s*\.\w+\(|^[^)]*\)\s*\.(?:map|stream|plus|filter)\b/;

/** Matches the start of a list that is an operand, or is inside another list. */
const INNER_LIST = /\s[-+]\s+[\w.]*[[(][^\])]*$|\[\s*[[(]/;

/** Only this many characters before a string are searched, because a minified program has very long lines. */
const MAX_BEFORE = 200;

/**
 * Whether a string of a program is a part of a larger expression, so that the subject can be another text: an argument
 * of an unknown function, a default value, or one of several parts.
 *
 * @param before the code before the string, without other strings
 * @param after the code after the string
 */
export function isInExpression(before: string, after: string): boolean {
  const near = before.slice(-MAX_BEFORE);
  if (CHOICE_BEFORE.test(near) || INNER_LIST.test(near) || MORE_AFTER.test(after) || CHANGED_LIST.test(after))
    return true;
  const [, callee, earlier = ''] = OPEN_CALL.exec(near) ?? [];
  // A named argument or a field says what the string is.
  if (callee === undefined || KEEPS_VALUE.test(callee) || /[=:]/.test(earlier)) return false;
  return !ENUM_CONSTANT.test(callee) || earlier.includes(',');
}
