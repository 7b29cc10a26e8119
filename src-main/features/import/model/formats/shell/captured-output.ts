/** Matches the name in the definition of a shell function. */
const FUNCTION = /(?<=\bfunction )[\w-]+|(?<![\w-])[\w-]{1,80}(?= ?\(\)\s*[{(])/g;
/** A pipe, or a redirection of the standard output to a file. Logs and devices do not count. */
const PASSED_ON = String.raw`(?:(?<!\|)\|(?!\|)|(?<![2>])>>?(?![>&]))(?![^\n;]{0,80}(?:/dev/|(?<![a-z])log))`;
const ARGUMENTS = String.raw`(?:[^\n;&|>'"#]|2>&1|'[^'\n]*'|"[^"\n]*"){0,200}`;
const START = String.raw`(?:^|[;&]|\b(?:then|do|else) )[ \t]{0,80}`;

/**
 * Whether a script passes on what a whole block or function prints, as in `done | sh` or `generate > run.sh`. A command
 * that it seems only to print can then be run.
 */
export function capturesOutput(text: string): boolean {
  const names = [...new Set(text.match(FUNCTION))];
  const sources = ['done', 'fi', 'esac', 'exec', String.raw`[})]`, ...names].join('|');
  return (
    new RegExp(String.raw`${START}(?:${sources})(?![\w(=-])${ARGUMENTS}${PASSED_ON}`, 'im').test(text) ||
    (names.length > 0 && new RegExp(String.raw`(?:[$<]\(|\x60) *(?:${names.join('|')})(?![\w-])`).test(text))
  );
}
