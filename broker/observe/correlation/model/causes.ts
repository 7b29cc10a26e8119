import { countBefore } from './block-index.ts';
import { formOf, keyOf, placeOf, type Place } from './ids.ts';
import { OutputStats, MIN_SAMPLES } from './output-stats.ts';
import { turnOf } from './turns.ts';
import { endOf, isOpenAt, nearest, Work, type Input, type Match, type Output } from './work.ts';

/*
 * Which input made a program send an output? The wire does not say. This is the one place that decides it, for a trace
 * and for the verdict of a trial.
 *
 *     ids of the output ──► inputs that had them ──► those that the program can still be working on ──► one is left?
 *                 none ──► the only open input, as a guess
 */

/** The input that caused an output. */
export interface Cause<I> {
  /** Several if the output has an id of each, as the sum of a batch does. The likeliest is first. */
  inputs: I[];
  /** Where the output has the id; `time` if no id ties them. */
  by: Place | 'time';
  /**
   * - `known`: an id ties it to these inputs, and to no other.
   * - `message`: the message is known, but the program was handling several deliveries of it.
   * - `likely`: an id ties it to this input, but the cause can be another one with that id, or a timer.
   * - `guess`: time ties it, or a value that is not shown to be an id.
   */
  certainty: 'known' | 'message' | 'likely' | 'guess';
}

interface Candidate<I> {
  input: I;
  matches: Match<I>[];
  /** The matches that are evidence by themselves. */
  proofs: Match<I>[];
}

/** Statistics are taken of so many outputs of one kind, among so many on each side. They hold for a block of outputs. */
const [SAMPLE, SAMPLED_WITHIN, SAMPLED_BLOCK] = [48, 256, 64];
/** An output this soon after an answer can still come from the handler that gave it. */
const AFTER_ANSWER_MS = 20;
/** How long a random id ties outputs that all have it to an input that is not open. */
const FAN_OUT_MS = 5_000;
/** An input is ruled out if outputs follow another so many times sooner. */
const MUCH_SOONER = 10;
/** An output this long after an input is its result only if such inputs usually have one. */
const ON_ITS_OWN_MS = 500;
/** This long after an answer, even that can be a request by HTTP about the same order. */
const LONG_AFTER_ANSWER_MS = 2_000;

/** Ties the outputs of a program to its inputs. It reads only the messages around those that it is asked about. */
export class Causes<I extends Input, O extends Output> {
  readonly #work: Work<I, O>;
  readonly #stats = new Map<string, OutputStats<I, O>>();
  readonly #causes = new Map<O, Cause<I> | null>();

  /** Both lists are in the order of time. They can be of several connections that may belong to one process. */
  constructor(inputs: readonly I[], outputs: readonly O[]) {
    this.#work = new Work(inputs, outputs);
  }

  /** The cause of an output; `null` if it has none among the inputs. */
  of(output: O): Cause<I> | null {
    if (this.#work.inputs.length === 0) return null;
    if (!this.#causes.has(output)) this.#causes.set(output, this.#byId(output) ?? this.#byTime(output));
    return this.#causes.get(output) ?? null;
  }

  /** The outputs that an input has caused, in the order of time. */
  effectsOf(input: I): O[] {
    return this.#work.outputsAfter(input).filter((output) => this.of(output)?.inputs.includes(input));
  }

  #byTime(output: O): Cause<I> | null {
    const input = this.#work.onlyOpenAt(output);
    return input && this.#statsOf(output).followsInputs ? { inputs: [input], by: 'time', certainty: 'guess' } : null;
  }

  #byId(output: O): Cause<I> | null {
    const all = this.#candidatesOf(output);
    if (all.length === 0) return null;
    const stats = this.#statsOf(output);
    const left = this.#narrow(all, output, stats).sort(
      (a, b) =>
        Number(isOpenAt(b.input, output.at)) - Number(isOpenAt(a.input, output.at)) ||
        b.proofs.length - a.proofs.length ||
        b.input.at - a.input.at,
    );
    const [first, ...rivals] = left;
    if (first === undefined) return null;
    const { input, proofs, matches } = first;
    // A value that several open inputs have says no more than time does.
    if (rivals.length > 0 && matches.every(({ isCommon }) => isCommon)) return null;
    const shown = proofs.length > 0 ? proofs : matches;
    const by = placeOf((shown.find(({ mark }) => mark > 0) ?? shown[0])?.field ?? 0);
    const isUsual = stats.size < MIN_SAMPLES || stats.answersLast || stats.covers(input.kind);
    const isPlausible =
      isUsual || (input.until === null && input.program === output.program) || proofs.some(({ isUnique }) => !isUnique);
    if (stats.isOvertaken(input, output)) return null;
    const alone = (certainty: Cause<I>['certainty']) => ({ inputs: [input], by, certainty });
    if (proofs.length === 0) return alone('guess');
    if (!isPlausible || this.#mayActOnItsOwn(first, output, stats)) return alone('likely');
    if (rivals.length === 0) {
      // Where a handler acks first, nothing on the wire shows when it is done with a delivery.
      const hasOtherDelivery = all.some((other) => other.input !== input && other.input.message === input.message);
      return alone(hasOtherDelivery && stats.acksFirst ? 'message' : 'known');
    }
    if (rivals.every((rival) => rival.input.message === input.message)) return alone('message');
    const batch = this.#batchOf(left, output);
    return batch.length === 0 ? alone('likely') : { inputs: batch, by, certainty: 'known' };
  }

  /** The inputs that share an id with an output. Ids that are common count only if there are no others. */
  #candidatesOf(output: O): Candidate<I>[] {
    if (this.#work.matchesOf(output).length === 0) return [];
    const stats = this.#statsOf(output);
    const all = this.#work.matchesOf(output).filter((match) => stats.mayBeId(match));
    const gather = (matches: readonly Match<I>[]) => {
      const candidates = new Map<I, Candidate<I>>();
      for (const match of matches) {
        const turn = match.isUnique ? null : turnOf(match, output, stats, this.#work);
        // Two open holders of a common id are enough to show that it ties to neither.
        for (const input of turn ? [turn] : match.isCommon ? openOf(match, output).slice(-2) : match.inputs) {
          const weight = this.#weigh(match, input, output, stats, turn !== null);
          if (weight === 'none') continue;
          const candidate = candidates.get(input) ?? { input, matches: [], proofs: [] };
          candidate.matches.push(match);
          if (weight === 'proof') candidate.proofs.push(match);
          candidates.set(input, candidate);
        }
      }
      return nearest([...candidates.keys()], output).flatMap((input) => candidates.get(input) ?? []);
    };
    const rare = gather(all.filter(({ isCommon }) => !isCommon));
    return rare.length > 0 ? rare : gather(all.filter(({ isCommon }) => isCommon));
  }

  /** What it says that an input has an id of the output. */
  #weigh(
    match: Match<I>,
    input: I,
    output: O,
    stats: OutputStats<I, O>,
    isItsTurn: boolean,
  ): 'proof' | 'hint' | 'none' {
    const { mark, field, isUnique, holders } = match;
    const isOpen = isOpenAt(input, output.at);
    const wasSentBefore = () => this.#work.wasSent(mark, output.program, holders[0]?.at ?? 0);
    // Another connection is taken for the same process only if the id can have reached the sender in no other way.
    if (input.program !== output.program && (mark < 0 || !isUnique || wasSentBefore())) return 'none';
    if (input.program !== output.program && !isOpen) return 'hint';
    if (!isUnique) return isItsTurn ? 'proof' : 'hint';
    if (stats.identifies(match))
      return formOf(field) === 'number' && stats.column(field).mayBeCounted ? 'hint' : 'proof';
    // All outputs nearby have this value. It is an id if there is only one output, or if one input caused them all.
    const isFresh =
      formOf(field) === 'random' &&
      (stats.size === 1 || (output.at - input.at < FAN_OUT_MS && !this.#work.hasLater(input, output)));
    return mark > 0 && (isOpen || isFresh) ? 'proof' : 'none';
  }

  /** Rules out candidates, step by step. A step that would leave none is skipped. */
  #narrow(all: Candidate<I>[], output: O, stats: OutputStats<I, O>): Candidate<I>[] {
    const isAnswered = ({ input }: Candidate<I>) => input.until !== null && input.until < output.at;
    const steps: ((candidate: Candidate<I>, others: Candidate<I>[]) => boolean)[] = [
      // It only names the same cause as the output, as in a `causationId`, and that cause is still open.
      (own, others) =>
        own.matches.every(({ field, source }) => source === keyOf(field)) &&
        others.some((other) => isOpenAt(other.input, output.at) && isNamedBy(other, own)),
      // The program has looked it up in a cache, for a message that it is handling.
      ({ input }, others) => input.isWatched && others.some((other) => isOpenAt(other.input, output.at)),
      // The message has come again.
      (own, others) =>
        isAnswered(own) && others.some(({ input }) => input.at > own.input.at && isCopy(input, own.input)),
      // The program is done with it.
      (own, others) =>
        isAnswered(own) &&
        others.some((other) => !isAnswered(other)) &&
        (own.input.isDropped || stats.answersLast || this.#didItsWork(own, output)),
      // Another input has all its ids, and one more.
      (own, others) => others.some((other) => this.#hasMoreIds(other, own, output)),
      // It has only a value that others have too, and another input has an id of its own.
      (own, others) =>
        own.proofs.length === 0 &&
        others.some(({ proofs }) => proofs.length > 0 && proofs.every(({ mark }) => !hasMark(own, mark))),
      // Such outputs always follow another kind of input, and much sooner.
      ({ input }, others) =>
        !isOpenAt(input, output.at) &&
        others.some(
          ({ input: other }) =>
            other.kind !== input.kind &&
            MUCH_SOONER * Math.max(stats.delayAfter(other.kind), output.at - other.at) < output.at - input.at,
        ),
      // Such outputs also come without this kind of input, but never without another.
      ({ input }, others) =>
        stats.doesWithout(input.kind) && others.some((other) => !stats.doesWithout(other.input.kind)),
    ];
    return steps.reduce((left, isRuledOut) => {
      const kept = left.length < 2 ? left : left.filter((candidate) => !isRuledOut(candidate, left));
      return kept.length > 0 ? kept : left;
    }, all);
  }

  /** Whether something that the wire does not show can be the cause: a timer, a call by HTTP, a look into a cache. */
  #mayActOnItsOwn({ input, proofs }: Candidate<I>, output: O, stats: OutputStats<I, O>): boolean {
    if (isOpenAt(input, output.at)) return false;
    if (stats.isTimer || (input.isWatched && this.#work.isAnswering(output))) return true;
    if (output.at - (input.until ?? output.at) > LONG_AFTER_ANSWER_MS) return true;
    const isLate = output.at - (input.until ?? input.at) > ON_ITS_OWN_MS;
    if (isLate && (stats.size < MIN_SAMPLES || !stats.covers(input.kind))) return true;
    return (
      (isLate || input.isWatched) && proofs.every(({ mark }) => this.#work.wasSent(mark, output.program, input.at))
    );
  }

  /** Whether the program sent something for an input before it answered, and so does not answer first. */
  #didItsWork({ input, matches }: Candidate<I>, output: O): boolean {
    const until = input.until ?? input.at;
    return (
      output.at - until > AFTER_ANSWER_MS &&
      matches.some(({ mark }) => this.#work.outputsWith(mark, input.at, until).length > 0)
    );
  }

  /** An id that the program made itself does not count: it had that one without the input. */
  #hasMoreIds(other: Candidate<I>, own: Candidate<I>, { program }: O): boolean {
    return (
      own.matches.every(({ mark }) => hasMark(other, mark)) &&
      other.proofs.some(({ mark }) => !hasMark(own, mark) && !this.#work.wasSent(mark, program, other.input.at))
    );
  }

  /**
   * The inputs of a batch: each has an id of its own in the same field of the output. Those that an earlier output has
   * named are left out, as in a list of all ids seen so far. Empty if the candidates are no batch.
   */
  #batchOf(candidates: readonly Candidate<I>[], output: O): I[] {
    const ids = candidates.map(({ proofs }) => proofs.find(({ isUnique }) => isUnique));
    const byMark = Map.groupBy(candidates, (_, at) => ids[at]?.mark);
    const isOneField = new Set(ids.map((id) => id && keyOf(id.field))).size === 1;
    const areDistinct = [...byMark.values()].every((all) => all.every(({ input }) => isCopy(input, all[0]?.input)));
    if (!isOneField || byMark.has(undefined) || byMark.size < 2 || !areDistinct) return [];
    const members = [...byMark].flatMap(([mark = 0, [first]]) => (first ? { mark, input: first.input } : []));
    const fresh = members.filter(({ mark, input }) =>
      this.#work.outputsWith(mark, input.at, output.at).every(({ kind }) => kind !== output.kind),
    );
    // If an earlier output has named all, this one is its retry.
    const batch = fresh.length > 0 ? fresh : members.filter(({ input }) => isOpenAt(input, output.at));
    return batch.map(({ input }) => input);
  }

  #statsOf(output: O): OutputStats<I, O> {
    const { outputs } = this.#work;
    const block = Math.floor(countBefore(outputs, output.at) / SAMPLED_BLOCK);
    const key = `${block} ${output.program} ${output.kind}`;
    let stats = this.#stats.get(key);
    if (stats !== undefined) return stats;
    const middle = (block + 0.5) * SAMPLED_BLOCK;
    const sample = outputs
      .slice(Math.max(0, middle - SAMPLED_WITHIN), middle + SAMPLED_WITHIN)
      .filter(({ program, kind }) => program === output.program && kind === output.kind);
    const centre = countBefore(sample, outputs[Math.min(middle, outputs.length - 1)]?.at ?? 0);
    const first = Math.max(0, Math.min(centre - SAMPLE / 2, sample.length - SAMPLE));
    stats = new OutputStats(this.#work, sample.slice(first, first + SAMPLE));
    this.#stats.set(key, stats);
    return stats;
  }
}

/** The holders of an id that were open at the time of an output. */
function openOf<I extends Input>({ inputs }: Pick<Match<I>, 'inputs'>, { at: time }: Output): I[] {
  return inputs.filter((input) => endOf(input) > time);
}

/** Whether a later message of the same kind has an id of a candidate in another field. */
function isNamedBy<I extends Input>(earlier: Candidate<I>, later: Candidate<I>): boolean {
  const isElsewhere = ({ mark, source }: Match<I>) =>
    later.matches.some((its) => its.mark === mark && its.source !== source);
  return (
    earlier.input.kind === later.input.kind && earlier.input.at < later.input.at && earlier.proofs.some(isElsewhere)
  );
}

function hasMark<I>({ matches }: Candidate<I>, mark: number): boolean {
  return matches.some((match) => match.mark === mark);
}

function isCopy(a: Input, b: Input | undefined): boolean {
  return a.message === b?.message || (a.kind === b?.kind && a.content === b.content);
}
