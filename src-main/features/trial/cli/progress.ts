import { formatLength } from '#basics/text/elapsed.ts';
import { terminalLine } from '#cli/format/style.ts';
import type { Output } from '#cli/output.ts';
import type { SituationResult } from '../model/report.ts';

const BAR = 20;
const CLEAR_LINE = '\r\u001B[K';

/**
 * Reports the progress of a trial on standard error: as a progress bar in a terminal, otherwise as a line for each
 * situation. With --json, each line is a JSON object.
 */
export class Progress {
  readonly #out: Output;
  readonly #total: number;
  readonly #startedAt = Date.now();
  readonly #ticker: NodeJS.Timeout | null;
  #done = 0;
  #doing = '';

  constructor(out: Output, total: number) {
    this.#out = out;
    this.#total = total;
    this.#ticker = process.stderr.isTTY && !out.isJson ? setInterval(() => this.#draw(), 250).unref() : null;
  }

  doing(text: string): void {
    this.#doing = text;
    if (this.#out.isJson)
      this.#out.remark(JSON.stringify({ progress: { done: this.#done, total: this.#total, doing: text } }));
  }

  played({ id, outcome, tookMs }: SituationResult): void {
    this.#done++;
    if (this.#ticker !== null || this.#out.isJson) return;
    // Do not print "pass" yet, because the final audit can still find harm that this situation has caused.
    const result = outcome === 'pass' ? 'no harm so far' : outcome;
    const took = outcome === 'skipped' ? '' : ` (${formatLength(tookMs)})`;
    this.#out.remark(`${this.#done}/${this.#total} ${id}: ${result}${took}`);
  }

  end(): void {
    if (this.#ticker === null) return;
    clearInterval(this.#ticker);
    process.stderr.write(CLEAR_LINE);
  }

  #draw(): void {
    if (this.#doing === '') return;
    const full = Math.round((BAR * this.#done) / this.#total);
    const seconds = Math.round((Date.now() - this.#startedAt) / 1_000);
    const line = `${'█'.repeat(full)}${'░'.repeat(BAR - full)} ${this.#done}/${this.#total}  ${seconds} s  ${terminalLine(this.#doing)}`;
    process.stderr.write(CLEAR_LINE + line.slice(0, (process.stderr.columns || 80) - 1));
  }
}
