import { BlockIndex, countBefore } from './block-index.ts';
import { keyOf, type Ids } from './ids.ts';

/** A message that a program has sent. */
export interface Output {
  readonly at: number;
  readonly program: string;
  readonly connection: number;
  /** The same for the messages that one place in the code sends or gets: their subject without its ids. */
  readonly kind: string;
  readonly ids: Ids;
  /** The same for messages with equal content, such as one that was stored twice. */
  readonly content: number;
}

/** A message that has reached a program. */
export interface Input extends Output {
  /** When the program answered it, or can no longer; `Infinity` until then, and `null` if no answer is due. */
  readonly until: number | null;
  /** Whether the program has given it back, or left it without an answer. */
  readonly isDropped: boolean;
  /** When its connection ended; `Infinity` while that is open. */
  readonly closedAt: number;
  /** The same for all deliveries of one message. */
  readonly message: string;
  /** Whether a watch of a bucket has shown it. A watch also shows a program its own writes. */
  readonly isWatched: boolean;
}

/** The inputs of one kind that have an id of an output. */
export interface Match<I> {
  mark: number;
  /** Where the output has the id. */
  field: number;
  /** The `keyOf` the field in which they have it. */
  source: number;
  /** Those that came before the output, oldest first. There is at least one. */
  inputs: I[];
  /** Also those that came soon after it. */
  holders: I[];
  /** Whether one message of this kind has the id, and no other. */
  isUnique: boolean;
  /** Whether so many messages have it that it is rather a constant, such as the id of a tenant. */
  isCommon: boolean;
}

/** An input that is not open can cause an output until so many further inputs have come. */
const REACH = 1_024;
/** So many later inputs are read too, because the first message with a constant does not show that it is one. */
const AHEAD = 32;
/** The most outputs that are searched for the effects of one input. */
const MAX_EFFECTS = 8_192;
/** An id that so many messages of one kind have is common. */
const COMMON = 16;
/** The most equal messages that count as copies of one. */
const MAX_COPIES = 9;
/** A message that needs no answer counts as open for this long, when nothing but time ties. */
export const OPEN_WITHOUT_ANSWER_MS = 250;

/** Whether the program had got an input and not answered it yet. */
export function isOpenAt({ at, until }: Input, time: number): boolean {
  return at < time && until !== null && until > time;
}

/** The inputs and outputs of a program, both in the order of time, and which of them share an id. */
export class Work<I extends Input, O extends Output> {
  readonly inputs: readonly I[];
  readonly outputs: readonly O[];
  readonly #inputsByMark: BlockIndex<I>;
  readonly #outputsByMark: BlockIndex<O>;
  /** The inputs that stay open while more than `REACH` others come. */
  readonly #slow: I[];
  readonly #slowByMark: BlockIndex<I>;
  /** For each input, the latest end of it and of all before it. */
  readonly #latestEnds: Float64Array;
  readonly #matches = new Map<O, Match<I>[]>();

  constructor(inputs: readonly I[], outputs: readonly O[]) {
    this.inputs = inputs;
    this.outputs = outputs;
    this.#inputsByMark = new BlockIndex(inputs, marksOf);
    this.#outputsByMark = new BlockIndex(outputs, marksOf);
    this.#slow = inputs.filter(({ until }, at) => (until ?? 0) > (inputs[at + REACH]?.at ?? Infinity));
    this.#slowByMark = new BlockIndex(this.#slow, marksOf);
    this.#latestEnds = new Float64Array(inputs.length);
    for (let at = 0, latest = 0; at < inputs.length; at++)
      this.#latestEnds[at] = latest = Math.max(latest, endOf(inputs[at] as I));
  }

  /** For each id of an output, the inputs that had it before. */
  matchesOf(output: O): Match<I>[] {
    let matches = this.#matches.get(output);
    if (matches !== undefined) return matches;
    const { marks, fields } = output.ids;
    matches = marks.flatMap((mark, at) => this.#match(mark, fields[at] ?? 0, output));
    this.#matches.set(output, matches);
    return matches;
  }

  /** The input of the output's program that was open at its time; `null` if none was, or several. */
  onlyOpenAt(output: O): I | null {
    const open: I[] = [];
    const next = countBefore(this.inputs, output.at);
    for (let at = next - 1; at >= Math.max(0, next - REACH) && (this.#latestEnds[at] ?? 0) > output.at; at--) {
      const input = this.inputs[at] as I;
      if (input.program === output.program && endOf(input) > output.at && open.push(input) > COMMON) return null;
    }
    const [only, second] = nearest(open, output);
    return second === undefined ? (only ?? null) : null;
  }

  /** Whether an input has come between another and an output. */
  hasLater({ at }: I, output: O): boolean {
    return countBefore(this.inputs, output.at) - countBefore(this.inputs, at) > 1;
  }

  /** Whether the program was handling a message at the time of an output that it had to answer. */
  isAnswering(output: O): boolean {
    const next = countBefore(this.inputs, output.at);
    return this.inputs.slice(Math.max(0, next - REACH), next).some((input) => isOpenAt(input, output.at));
  }

  /** Whether a program had sent an id before this time. */
  wasSent(mark: number, program: string, before: number): boolean {
    const next = countBefore(this.outputs, before);
    return this.#outputsByMark.find(mark, next - REACH, next).some((output) => output.program === program);
  }

  /** The outputs with an id between two times. */
  outputsWith(mark: number, from: number, to: number): O[] {
    const first = countBefore(this.outputs, from);
    return this.#outputsByMark.find(mark, first, Math.min(first + MAX_EFFECTS, countBefore(this.outputs, to)));
  }

  /** The outputs that an input can have caused, in the order of time. Most of them have another cause. */
  outputsAfter(input: I): O[] {
    const { inputs, outputs } = this;
    const [place, end] = [countBefore(inputs, input.at), endOf(input)];
    const first = countBefore(outputs, input.at);
    const whileOpen = outputs.slice(first, Math.min(first + MAX_EFFECTS, countBefore(outputs, end)));
    const reach = Math.max(end, inputs[place + REACH]?.at ?? Infinity);
    const found = new Set(whileOpen.filter((output) => this.onlyOpenAt(output) === input));
    for (const mark of input.ids.marks) {
      const holders = this.#inputsByMark.find(mark, place - AHEAD, place + AHEAD);
      const isCommon = new Set(holders.map(({ message }) => message)).size >= COMMON;
      if (!isCommon || mark > 0)
        for (const output of this.outputsWith(mark, input.at, isCommon ? end : reach)) found.add(output);
    }
    return [...found].sort((a, b) => a.at - b.at);
  }

  #match(mark: number, field: number, output: O): Match<I>[] {
    const next = countBefore(this.inputs, output.at);
    const oldest = this.inputs[next - REACH]?.at ?? 0;
    const slow = countBefore(this.#slow, oldest);
    const all = [
      ...this.#slowByMark.find(mark, slow - REACH, slow).filter((input) => isOpenAt(input, output.at)),
      ...this.#inputsByMark.find(mark, next - REACH, next + AHEAD),
    ];
    if (all[0] === undefined || all[0].at > output.at) return [];
    const groups = groupByKind(all, mark).map(([source, holders]) => ({ source, holders, ...uniquenessOf(holders) }));
    const isCommon = mark > 0 && groups.some((group) => group.isCommon);
    return groups.flatMap(({ source, holders, isUnique, isCommon: isFrequent }) => {
      const inputs = mark > 0 || !isFrequent ? holders.filter(({ at }) => at < output.at) : [];
      return inputs.length === 0
        ? []
        : { mark, field, source, inputs, holders, isUnique: isUnique && !isCommon, isCommon };
    });
  }
}

/**
 * The inputs that are nearest to an output: those of its own connection and of connections that it may have replaced,
 * else those of its program, else those of the program with the most similar name.
 */
export function nearest<I extends Input>(inputs: readonly I[], output: Output): I[] {
  const hasOwn = inputs.some(({ connection }) => connection === output.connection);
  const nearnessOf = ({ program, connection, closedAt }: I) => {
    if (program !== output.program) return commonStartOf(program, output.program) - output.program.length - 1;
    return !hasOwn || connection === output.connection || closedAt < output.at ? 1 : 0;
  };
  const best = inputs.reduce((max, input) => Math.max(max, nearnessOf(input)), -Infinity);
  return inputs.filter((input) => nearnessOf(input) === best);
}

function commonStartOf(a: string, b: string): number {
  // The numbers of connections without a name say nothing.
  const [first, second] = [a.replace(/ \d+$/, ''), b.replace(/ \d+$/, '')];
  let length = 0;
  while (length < first.length && first[length] === second[length]) length++;
  return length;
}

/** When an input no longer counts as open. */
export function endOf({ at, until }: Input): number {
  return until ?? at + OPEN_WITHOUT_ANSWER_MS;
}

function marksOf({ ids }: Output): readonly number[] {
  return ids.marks;
}

/** A word is told apart by where it stands too: the order 3 is not the amount 3, nor a message's id that of its cause. */
function groupByKind<I extends Input>(holders: I[], mark: number): [source: number, holders: I[]][] {
  const groups = new Map<string, Map<number, I[]>>();
  for (const input of holders) {
    const { marks, fields } = input.ids;
    const byKey = groups.get(input.kind) ?? new Map<number, I[]>();
    groups.set(input.kind, byKey);
    for (let at = marks.indexOf(mark); at !== -1; at = marks.indexOf(mark, at + 1)) {
      const key = keyOf(fields[at] ?? 0);
      const group = byKey.get(key) ?? [];
      if (group.at(-1) !== input && group.push(input) === 1) byKey.set(key, group);
    }
  }
  return [...groups.values()].flatMap((byKey) => [...byKey]);
}

function uniquenessOf(holders: readonly Input[]): { isUnique: boolean; isCommon: boolean } {
  if (holders.length === 1) return { isUnique: true, isCommon: false };
  const [messages, connections] = [new Set<string>(), new Set<number>()];
  for (const { message, connection } of holders) {
    // Each instance of a program can get its own copy of a core message.
    if (messages.add(message).size >= COMMON * connections.add(connection).size)
      return { isUnique: false, isCommon: true };
  }
  const areCopies = () => holders.every(({ content }) => content === holders[0]?.content);
  return {
    isUnique: messages.size === 1 || (messages.size <= MAX_COPIES * connections.size && areCopies()),
    isCommon: false,
  };
}
