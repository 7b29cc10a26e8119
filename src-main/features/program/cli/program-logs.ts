import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import { formatClockMs } from '#basics/text/elapsed.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import type { Style } from '#cli/format/style.ts';
import type { Lab } from '#cli/lab.ts';
import { MAX_LINES, type OutputLine } from '../model/runner.ts';

const FOLLOW_EVERY_MS = 150;

/** Prints what programs of the project have printed. */
export async function printOutput(
  lab: Lab,
  { out, interrupt }: Cli,
  programs: string[],
  { follow, limit }: { follow?: boolean; limit: number },
): Promise<void> {
  interrupt.endWithReader();
  let [after, isOver] = [0, false];
  const print = async (count: number): Promise<void> => {
    const lines = await lab.host.call('runner.lines', { programs, after, limit: Math.max(1, count) });
    after = lines.at(-1)?.id ?? after;
    for (const line of count === 0 ? [] : lines) out.item(line, (style) => outputLine(line, style));
    if (process.stdout.writableNeedDrain) await once(process.stdout, 'drain');
  };
  await print(limit);
  if (!follow) return;
  const poll = async (): Promise<void> => {
    for (; !isOver; await delay(FOLLOW_EVERY_MS)) await print(MAX_LINES);
  };
  await Promise.race([poll(), interrupt.requested(), lab.lost]).finally(() => (isOver = true));
  process.exitCode = EXIT.interrupted;
}

/** One line of a program's output, with its time. */
export function outputLine({ at, program, instance, from, text }: OutputLine, style: Style): string {
  const source = `${formatClockMs(at)} ${program}${instance > 1 ? ` ${instance}` : ''}`;
  return `${style.faint(source)}  ${from === 'jetlab' ? style.faint(text) : text.replaceAll('\t', '    ')}`;
}
