const PLAIN = /^[\w./:=%-]+$/;
/**
 * Matches text that sh, PowerShell or cmd.exe would interpret even inside double quotes. A single backslash before a
 * letter is safe in all three.
 */
const SPECIAL_IN_DOUBLE_QUOTES = /["“”„$`!\r\n]|%.*%|\\\\|\\$/;

let isForWindows = false;

/** Sets the operating system whose quoting rules `shellWord` follows. The window and each host call this at startup. */
export function quoteFor(system: 'windows' | 'posix'): void {
  isForWindows = system === 'windows';
}

/**
 * Quotes a text as one argument of a command that the user will paste into a shell. Text that a shell would not change
 * stays unquoted; `orders.>` and `orders.*` need quotes. cmd.exe has no single quotes, so on Windows double quotes are
 * used whenever they mean the same in cmd.exe, PowerShell and sh.
 */
export function shellWord(text: string): string {
  return isForWindows && !PLAIN.test(text) && !SPECIAL_IN_DOUBLE_QUOTES.test(text) ? `"${text}"` : posixWord(text);
}

/** Quotes a text as one word of an sh script. Unlike `shellWord`, the result is the same on every system. */
export function posixWord(text: string): string {
  return PLAIN.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
