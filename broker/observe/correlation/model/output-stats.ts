import { countBefore } from './block-index.ts';
import { columnOf, readColumn, type Column } from './column.ts';
import { formOf, keyOf } from './ids.ts';
import { endOf, isOpenAt, nearest, type Input, type Match, type Output, type Work } from './work.ts';

/** With fewer outputs of a kind, what they have in common can be chance. */
export const MIN_SAMPLES = 3;
/** "Always" allows for this share of exceptions, such as the outputs around a fault. */
const EXCEPTIONS = 0.1;
const SHORTEST_TIMER_MS = 50;

/**
 * How a program usually sends one kind of output, from a sample of its outputs around one time. One shared id can be a
 * constant, an amount or a counter. The neighbours tell which.
 */
export class OutputStats<I extends Input, O extends Output> {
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
    const key = columnOf(field);
    const column = this.#columns.get(key) ?? readColumn(key, this.#sample, this.#work);
    this.#columns.set(key, column);
    return column;
  }

  /** Whether a match is by an id: one message has it, and it is neither a constant of the outputs nor chance. */
  identifies({ mark, field, source, isUnique }: Match<I>): boolean {
    return isUnique && (mark > 0 ? this.column(field).varies : this.column(field).sources.has(source));
  }

  /**
   * Whether a value can be an id. One that several messages have is rather a constant, such as the name of a host, or an
   * amount. It is not if it is random, or if it varies from output to output and is copied.
   */
  mayBeId({ mark, field, source, isUnique, isCommon }: Match<I>): boolean {
    if (isUnique || formOf(field) === 'random') return true;
    return !isCommon && (mark > 0 ? this.column(field).varies : this.column(field).sources.has(source));
  }

  /** Whether these outputs are sent while the input with their id is open: the program answers last. */
  get answersLast(): boolean {
    return this.#once('answersLast', () =>
      isUsual(this.#tied, ({ output, inputs }) => inputs.some((input) => isOpenAt(input, output.at))),
    );
  }

  /**
   * Whether the program has been seen to ack a message before it sent such an output for it. Only first deliveries show
   * that: while a later one waits in the client's buffer, the results of earlier ones are sent.
   */
  get acksFirst(): boolean {
    return this.#once('acksFirst', () =>
      this.#tied.some(({ output, inputs: [first] }) => {
        if (first === undefined || first.isDropped || first.until === null || first.until > output.at) return false;
        const { at, until } = first;
        return this.#work
          .matchesOf(output)
          .filter(({ isUnique, inputs }) => isUnique && inputs.includes(first))
          .every(({ mark }) => this.#work.outputsWith(mark, at, until).every(({ kind }) => kind !== output.kind));
      }),
    );
  }

  /** Whether these outputs are sent while exactly one input is open, at least as often as not. */
  get followsInputs(): boolean {
    return this.#once('followsInputs', () => {
      const following = this.#sample.filter((output) => this.#work.onlyOpenAt(output) !== null);
      return following.length >= this.size / 2;
    });
  }

  /**
   * Whether an output follows a later input than the one whose id it has, as these outputs usually do. The program then
   * remembers the id, as a mailer remembers a customer for the next order.
   */
  isOvertaken(input: I, output: O): boolean {
    const follows = (earlier: I | undefined, later: O) =>
      (this.#work.onlyOpenAt(later)?.at ?? 0) > (earlier ? endOf(earlier) : Infinity);
    return (
      follows(input, output) &&
      this.#once('overtaken', () => isUsual(this.#tied, (each) => follows(each.inputs.at(-1), each.output)))
    );
  }

  /** Whether these outputs come at a steady pace, and name one input again and again, as a heartbeat names the latest. */
  get isTimer(): boolean {
    return this.#once('isTimer', () => {
      const gaps = this.#sample.slice(1).map(({ at }, place) => at - (this.#sample[place]?.at ?? at));
      const usual = gaps.toSorted((a, b) => a - b)[gaps.length >> 1] ?? 0;
      const named = new Set(this.#tied.map(({ inputs }) => inputs.at(-1)));
      const isSteady = usual >= SHORTEST_TIMER_MS && isUsual(gaps, (gap) => Math.abs(gap - usual) < usual / 4);
      return isSteady && named.size < this.#tied.length * (1 - 2 * EXCEPTIONS);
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
}

function isUsual<T>(all: readonly T[], isSo: (item: T) => boolean): boolean {
  return all.length > 0 && all.filter((item) => !isSo(item)).length <= all.length * EXCEPTIONS;
}
