import { stripVTControlCharacters } from 'node:util';
import { MAX_LINE_LENGTH, MAX_LINES, type OutputLine, type OutputQuery } from '../../model/runner.ts';

/** The newest lines that the started programs have printed. They are kept in memory only. */
export class Output {
  readonly #lines = new Map<string, OutputLine[]>();
  #lastId = 0;

  add(program: string, instance: number, from: OutputLine['from'], text: string): void {
    const lines = this.#lines.get(program) ?? [];
    this.#lines.set(program, lines);
    // Copies the line, because a slice would keep all the output that it was cut from in memory.
    const plain = Buffer.from(stripVTControlCharacters(text.slice(0, MAX_LINE_LENGTH))).toString();
    lines.push({ id: ++this.#lastId, at: Date.now(), program, instance, from, text: plain });
    // Drops many at once, because each drop moves the whole list.
    if (lines.length > 1.2 * MAX_LINES) lines.splice(0, lines.length - MAX_LINES);
  }

  /** Cuts the output of one process into lines. Call `end` for a last line without a line break. */
  writerOf(program: string, instance: number) {
    const rests = { stdout: '', stderr: '' };
    return {
      write: (text: string, from: keyof typeof rests): void => {
        const lines = (rests[from] + text).split(/\r?\n|\r/);
        rests[from] = lines.pop()?.slice(0, MAX_LINE_LENGTH) ?? '';
        for (const line of lines.slice(-MAX_LINES)) this.add(program, instance, from, line);
      },
      end: (): void => {
        for (const from of ['stdout', 'stderr'] as const) {
          if (rests[from] !== '') this.add(program, instance, from, rests[from]);
          rests[from] = '';
        }
      },
    };
  }

  /** The newest lines that match, oldest first. */
  read({ programs, after = 0, during: [from, to] = [0, Infinity], limit }: OutputQuery): OutputLine[] {
    const newest = (lines: OutputLine[]) => lines.slice(Math.max(0, lines.length - limit));
    const all = (programs.length > 0 ? programs : [...this.#lines.keys()]).flatMap((name) =>
      newest((this.#lines.get(name) ?? []).filter(({ id, at }) => id > after && at >= from && at <= to)),
    );
    return newest(all.toSorted((a, b) => a.id - b.id));
  }
}
