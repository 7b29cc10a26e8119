import { countBefore } from './block-index.ts';
import { formOf, keyOf, numberOf } from './ids.ts';
import { isOpenAt, nearest, type Input, type Match, type Output, type Work } from './work.ts';

/** With fewer outputs of a kind, what they have in common can be chance. */
export const MIN_SAMPLES = 3;
/** "Always" allows for this share of exceptions, such as the outputs around a fault. */
const EXCEPTIONS = 0.1;

/** What the outputs of one kind have in one field. */
interface Column {
  /** Whether its value differs from output to output, as an id does and the name of a host does not. */
  varies: boolean;
  /** Whether its value is nearly always that of a recent input, which rules out chance for short words. */
  isCopied: boolean;
  /** Whether a counter of the program's own would give the same numbers, and so tie outputs to the wrong inputs. */
  mayBeCounted: boolean;
}

/**
 * How a program usually sends one kind of output, from a sample of its outputs around one time. One shared id can be a
 * constant, an amount or a counter. The neighbours tell which.
 */
export class Habit<I extends Input, O extends Output> {
  readonly size: number;
  readonly #work: Work<I, O>;
  readonly #sample: readonly O[];
  readonly #columns = new Map<number, Column>();
  #ties: { output: O; inputs: I[] }[] | null = null;
  #known = new Map<string, boolean | number>();

  constructor(work: Work<I, O>, sample: readonly O[]) {
    this.#work = work;
    this.#sample = sample;
    this.size = sample.length;
  }

  column(field: number): Column {
    const key = keyOf(field);
    const column = this.#columns.get(key) ?? this.#read(key);
    this.#columns.set(key, column);
    return column;
  }

  /** Whether a match is by an id: one message has it, and it is neither a constant of the outputs nor chance. */
  identifies({ mark, field, isUnique }: Match<I>): boolean {
    return isUnique && (mark > 0 ? this.column(field).varies : this.column(field).isCopied);
  }

  /** Whether these outputs are sent while the input with their id is open: the program answers last. */
  get answersLast(): boolean {
    return this.#once('answersLast', () =>
      isUsual(this.#tied, ({ output, inputs }) => inputs.some((input) => isOpenAt(input, output.at))),
    );
  }

  /** Whether these outputs are sent while exactly one input is open, at least as often as not. */
  get followsInputs(): boolean {
    return this.#once('followsInputs', () => {
      const following = this.#sample.filter((output) => this.#work.onlyOpenAt(output) !== null);
      return following.length >= this.size / 2;
    });
  }

  /** Whether each of these outputs is sent while an input with this field's value is open. */
  isAlwaysWithin(field: number): boolean {
    return this.#once(`within ${keyOf(field)}`, () =>
      this.#sample.every((output) =>
        this.#work
          .matchesOf(output)
          .some((match) => keyOf(match.field) === keyOf(field) && match.inputs.some((i) => isOpenAt(i, output.at))),
      ),
    );
  }

  /** Whether a good part of the inputs of a kind has such an output. A timer that names the latest input has not. */
  covers(kind: string): boolean {
    return this.#once(`covers ${kind}`, () => {
      const tied = new Set(this.#tied.flatMap(({ inputs }) => inputs.filter((input) => input.kind === kind)));
      const times = [...tied].map(({ at }) => at);
      const { inputs } = this.#work;
      const between = inputs.slice(countBefore(inputs, Math.min(...times)), countBefore(inputs, Math.max(...times)));
      return 3 * tied.size > between.filter((input) => input.kind === kind).length;
    });
  }

  /** The time within which such an output nearly always follows an input of a kind; `Infinity` if that is not known. */
  delayAfter(kind: string): number {
    return this.#once(`delay ${kind}`, () => {
      const delays = this.#tied
        .flatMap(({ output, inputs }) => output.at - (inputs.findLast((input) => input.kind === kind)?.at ?? NaN))
        .filter((ms) => ms >= 0)
        .sort((a, b) => a - b);
      return delays.length < MIN_SAMPLES ? Infinity : (delays[Math.floor(delays.length * (1 - EXCEPTIONS))] ?? 0);
    });
  }

  /** Whether there is one such output for each id, and some of them came without an input of this kind. */
  doesWithout(kind: string): boolean {
    return this.#once(`without ${kind}`, () => {
      const firsts = new Set(this.#tied.map(({ inputs }) => inputs[0]));
      const without = this.#tied.filter(({ inputs }) => inputs.every((input) => input.kind !== kind));
      return firsts.size === this.#tied.length && without.length >= 2;
    });
  }

  /** The outputs of the sample that share an id with inputs. */
  get #tied(): { output: O; inputs: I[] }[] {
    return (this.#ties ??= this.#sample.flatMap((output) => {
      const matches = this.#work.matchesOf(output).filter((match) => match.isUnique && match.mark > 0);
      const ids = this.#work.matchesOf(output).filter((match) => this.identifies(match));
      const inputs = [...new Set((ids.length > 0 ? ids : matches).flatMap((match) => match.inputs))];
      return inputs.length === 0 ? [] : { output, inputs: nearest(inputs, output).sort((a, b) => a.at - b.at) };
    }));
  }

  #once<T extends boolean | number>(name: string, find: () => T): T {
    if (!this.#known.has(name)) this.#known.set(name, find());
    return this.#known.get(name) as T;
  }

  #read(key: number): Column {
    const rows = this.#sample.flatMap((output) => {
      const at = output.ids.fields.findIndex((field) => keyOf(field) === key);
      const [mark, field] = [output.ids.marks[at], output.ids.fields[at]];
      if (mark === undefined || field === undefined) return [];
      const holders = this.#work.matchesOf(output).filter((match) => match.mark === mark && match.isUnique);
      const inputs = holders.flatMap((match) => match.inputs.slice(-1));
      return { output, mark, isNumber: formOf(field) === 'number', inputs };
    });
    const values = new Set(rows.map(({ mark }) => mark)).size;
    const varies = values > 1 && values >= rows.length / 5;
    const isRecent = (input: I, output: O) => isOpenAt(input, output.at) || this.#isAmongLatest(input, output);
    const isCopied =
      varies &&
      values >= Math.max(MIN_SAMPLES, rows.length / 4) &&
      rows.filter(({ output, inputs }) => !inputs.some((input) => isRecent(input, output))).length <= rows.length / 20;
    const isCounting = rows.every(({ mark, isNumber }, at) => {
      const step = numberOf(mark) - numberOf(rows[at - 1]?.mark ?? mark);
      return isNumber && (step === 1 || at === 0);
    });
    return { varies, isCopied, mayBeCounted: isCounting && !this.#areHandledInTurn(rows) };
  }

  /** An input that is not open is a likely cause only while few others have come. */
  #isAmongLatest(input: I, output: O): boolean {
    const { inputs } = this.#work;
    return countBefore(inputs, output.at) - countBefore(inputs, input.at) <= 256;
  }

  /**
   * Whether the inputs are done in the order of these outputs: each is answered before the next, or has its output
   * before the next arrives. Then even a counter would name the right one.
   */
  #areHandledInTurn(rows: readonly { output: O; inputs: I[] }[]): boolean {
    return rows.every(({ output, inputs }, at) => {
      const later = rows[at + 1]?.inputs ?? [];
      return inputs.some((input) =>
        later.every((next) => output.at < next.at || (isOpenAt(input, output.at) && isOpenAt(next, input.until ?? 0))),
      );
    });
  }
}

function isUsual<T>(all: readonly T[], isSo: (item: T) => boolean): boolean {
  return all.length > 0 && all.filter((item) => !isSo(item)).length <= all.length * EXCEPTIONS;
}
