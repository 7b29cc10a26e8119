/** Matches `$A`, `$1`, `${A}`, `${A[@]}`, and `${A:-text}` or `${A:?text}` with a fixed text. */
const VARIABLE = /\$(?:[A-Za-z_]\w*|[\d@?#])|\$\{\w+(?:\[@\]|:?[-?][^{}$`'"\\]*)?\}/.source;
/** Matches a command substitution of plain words, such as `$(seq 1 3)`. */
const SUBSTITUTION = /\$\([\w %+:./-]+\)/.source;
/** Matches a comment in its first group, or a part of a word that has no operators. */
const INERT = new RegExp(
  String.raw`((?<!\S)#.*)|'[^']*'|"(?:[^"$\x60\\]|\\[^]|\$(?=\w|[@?#])|(?=\$\{)(?:${VARIABLE})|${SUBSTITUTION})*"|${VARIABLE}|\\[*>$]|\{\d+\.\.\d+\}`,
  'g',
);
const REDIRECTION = /\s[\d&]?(?:>>?|<|<<-?)(?:&\d|\s*[\w./-]+)/g;
const KEYWORDS = /^(?:(?:\$|if|elif|then|else|while|until|do|!|\{)(?:\s+|$))+/;
/** Matches a line that only assigns: texts, one array, or the output of a command. */
const ASSIGNMENT = new RegExp(
  String.raw`^(?:(?:export|local|readonly|declare -a)\s+)?(?:\w+=(?:[\p{L}\w.,:=*/@+-]*|\([\w\s.,:=*/-]*\)|${SUBSTITUTION})(?:\s+|$))+$`,
  'u',
);
/** Matches the builtins and keywords in the forms that are followed. */
const FOLLOWED =
  /^(?:\}|\[\[? [\w\s!=./-]+ \]\]?|set(?: [-+][eEux]+| [-+][eEux]*o (?:pipefail|errexit|nounset|xtrace))+|shift(?: \d)?|for \w+ in \$\(seq [\w ]+\))$/;
/** Matches the start of a command that can change the shell's variables, options or commands. */
const CHANGES_SHELL =
  /^(?:\w+\+?=|(?:\.|alias|builtin|coproc|declare|enable|eval|export|getopts|let|local|mapfile|printf -v|read|readarray|readonly|select|set|setopt|shift|shopt|source|typeset|unalias|unset)(?:\s|$))/;
const WORDS = /^[\p{L}\w\s.,:=*/@+-]*$/u;

/**
 * Whether a line keeps to the small part of the shell language that is tested against bash. The reader follows much
 * more, but the ways to misread the rest cannot be listed, so the import counts it as assumed.
 */
export function isPlainShell(line: string): boolean {
  // The reader fills in the variables of PowerShell and batch files, which are text in sh.
  if (/\$env:|%\w{2,}%/.test(line)) return false;
  const code = line.replaceAll(INERT, (_, comment?: string) => (comment ? '' : '_')).replaceAll(REDIRECTION, '');
  return code.split(/;|&&|\|\|?/).every((written) => {
    const command = written.trim().replace(KEYWORDS, '');
    return ASSIGNMENT.test(command) || FOLLOWED.test(command) || (WORDS.test(command) && !CHANGES_SHELL.test(command));
  });
}
