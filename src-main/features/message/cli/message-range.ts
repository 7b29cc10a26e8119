import { once } from 'node:events';
import { formatDateAndClock } from '#basics/text/elapsed.ts';
import type { Cli } from '#cli/cli.ts';
import type { Lab } from '#cli/lab.ts';
import type { WholeMessage } from '../model/message.ts';
import { contentLines, textOf } from './format-payload.ts';

export const PAGE = 500;

/** The timeout for a search or an export. It is a whole day, because a large stream can take hours. */
export const JOB = { withinMs: 24 * 3_600_000 };

export interface Options {
  last?: number;
  from?: number;
  to?: number;
  since?: number;
  until?: number;
  subject?: string;
  search?: string;
  follow?: boolean;
  export?: 'ndjson' | 'csv';
  withSecrets?: boolean;
}

/** The messages with `from <= seq <= to` that match the filter. */
export interface Range {
  stream: string;
  filter: string | null;
  from: number;
  to: number;
}

export function printMessage({ out }: Cli, message: WholeMessage & { stream?: string }): void {
  const { stream, seq, subject, time, payload } = message;
  out.item({ ...message, text: textOf(payload) }, (style) => [
    `${style.strong(stream === undefined ? String(seq) : `${stream} ${seq}`)}  ${subject}  ${style.faint(formatDateAndClock(Date.parse(time)))}`,
    ...contentLines(message, style),
  ]);
}

/**
 * Prints the messages of a range, and returns how many it printed.
 *
 * @param onRead called before each message, so that the caller knows where to resume after a failed read. It returns
 * whether to print the message
 */
export async function print(
  { host }: Lab,
  cli: Cli,
  { stream, filter, from, to, namesStream = false }: Range & { namesStream?: boolean },
  onRead: (message: WholeMessage) => boolean = () => true,
): Promise<number> {
  let [count, next] = [0, from];
  while (next <= to) {
    const { messages } = await host.call('message.read', {
      stream,
      seq: next,
      filter,
      limit: Math.min(PAGE, to - next + 1),
    });
    const wanted = messages.filter(({ seq }) => seq <= to);
    for (const message of wanted)
      if (onRead(message)) printMessage(cli, namesStream ? { stream, ...message } : message);
    count += wanted.length;
    const last = messages.at(-1);
    if (last === undefined) break;
    next = last.seq + 1;
    if (process.stdout.writableNeedDrain) await once(process.stdout, 'drain');
  }
  return count;
}
