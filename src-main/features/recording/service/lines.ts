import { z } from 'zod';
import { LogLine } from '#broker/cluster/lab/model/node.ts';
import { RecordedFrame } from '../model/recording.ts';

/**
 * One line of a chunk: a frame, with the nodes' log lines since the previous frame (`l`) and the number of log lines
 * that were dropped (`lost`).
 */
export const ChunkLine = RecordedFrame.extend({ l: z.array(LogLine).optional(), lost: z.number().optional() });
export type ChunkLine = z.infer<typeof ChunkLine>;

/** Serializes a chunk line as JSON. The final line feed shows a reader that the line is complete. */
export function writeLine(line: ChunkLine): string {
  return `${JSON.stringify(line)}\n`;
}

/**
 * Parses the lines of a chunk. The last line may be incomplete if the app was killed. In `tolerant` mode, parsing stops
 * at the first incomplete or invalid line instead of throwing.
 *
 * @throws Error with the line number
 */
export function parseLines(text: string, how: 'strict' | 'tolerant'): ChunkLine[] {
  const lines: ChunkLine[] = [];
  const rows = text.split('\n');
  const tail = rows.pop();
  if (how === 'strict' && tail !== '') throw new Error('the end of its last line is missing');
  for (const [index, row] of rows.entries()) {
    const line = parseLine(row);
    const problem =
      line === null
        ? 'is not valid'
        : index === 0 && line.k === undefined
          ? 'has no start values'
          : line.t < (lines.at(-1)?.t ?? 0)
            ? 'is earlier than the line before it'
            : null;
    if (line !== null && problem === null) lines.push(line);
    else if (how === 'tolerant') break;
    else throw new Error(`line ${index + 1} ${problem}`);
  }
  if (lines.length === 0 && how === 'strict') throw new Error('a part of it is empty');
  return lines;
}

function parseLine(row: string): ChunkLine | null {
  try {
    const parsed = ChunkLine.safeParse(JSON.parse(row));
    return parsed.success ? parsed.data : null;
  } catch {
    return null;
  }
}
