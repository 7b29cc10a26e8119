import { visibleLine } from '#basics/text/visible-text.ts';

/** The text styles of the command line. The output must stay understandable without them. */
export interface Style {
  strong(text: string): string;
  faint(text: string): string;
  good(text: string): string;
  late(text: string): string;
  bad(text: string): string;
}

/**
 * Stands for the escape character of a style until the line is written. It is random, so that no name or payload can
 * contain it, and consists of characters for private use.
 */
const MARK = String.fromCharCode(...Array.from({ length: 4 }, () => 0xe000 + Math.floor(Math.random() * 0x1900)));
const STYLES = new RegExp(`${MARK}\\[\\d+m`, 'g');

const asIs = (text: string): string => text;
export const PLAIN: Style = { strong: asIs, faint: asIs, good: asIs, late: asIs, bad: asIs };

const styled = (on: number, off: number) => (text: string) => `${MARK}[${on}m${text}${MARK}[${off}m`;

export const COLOURED: Style = {
  strong: styled(1, 22),
  faint: styled(2, 22),
  good: styled(32, 39),
  late: styled(33, 39),
  bad: styled(31, 39),
};

/** Uses colour only in a terminal, and only if the user has not turned it off (https://no-color.org). */
export function styleFor(stream: { isTTY?: boolean }, env: Record<string, string | undefined>): Style {
  const wanted = stream.isTTY === true && !env['NO_COLOR'] && env['TERM'] !== 'dumb';
  return wanted ? COLOURED : PLAIN;
}

/** Returns one line for a terminal. Only its styles control the terminal; every other control character gets a label. */
export function terminalLine(line: string): string {
  return visibleLine(line).replaceAll(MARK, '\u001B');
}

/** The number of characters that `terminalLine` shows. */
export function widthOf(line: string): number {
  return visibleLine(line.replace(STYLES, '')).length;
}
