import { join } from 'node:path';
import type { LogLine } from '../lab/model/node.ts';
import { LogFile } from '../server/log-file.ts';
import type { ParsedLine } from '../server/log-line.ts';
import { LogRing } from '../server/log-ring.ts';

/** Number of lines in memory for each node. */
const HELD_LINES = 5_000;

/**
 * The log of one node, across its restarts. The newest lines are kept in memory. Lines are also written to
 * `<dir>/nats.log`, which rotates at 5 MiB and keeps one older file, `nats.log.1`.
 */
export class NodeLog {
  readonly ring = new LogRing<LogLine>(HELD_LINES);
  readonly #node: string;
  readonly #file: LogFile;
  #seq = 0;

  constructor(node: string, dir: string) {
    this.#node = node;
    this.#file = new LogFile(join(dir, 'nats.log'));
  }

  add(line: ParsedLine, raw: string): LogLine {
    this.#seq += 1;
    const entry: LogLine = { node: this.#node, seq: this.#seq, ...line };
    this.ring.push(entry);
    this.#file.append(`${raw}\n`);
    return entry;
  }

  close(): void {
    this.#file.close();
  }
}
