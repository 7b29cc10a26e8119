import type { OutputStats } from './output-stats.ts';
import { isOpenAt, type Input, type Match, type Output, type Work } from './work.ts';

/** So many earlier holders of an id are checked for an output each. */
const CHECKED_HOLDERS = 8;

/** The outputs of one kind with one id, between two times. */
type OutputsIn = (from: number, to: number) => Output[];

/**
 * Several messages can have one id: the rounds of a loop, or a result that was sent twice. The id still ties if the
 * program takes them in turn, and each has its output.
 *
 * @returns the holder whose turn it is; `null` if that is not certain
 */
export function turnOf<I extends Input, O extends Output>(
  match: Match<I>,
  output: O,
  stats: OutputStats<I, O>,
  work: Work<I, O>,
): I | null {
  const { mark, field, holders, inputs, isCommon } = match;
  const outputsIn: OutputsIn = (from, to) =>
    work.outputsWith(mark, from, to).filter(({ kind }) => kind === output.kind);
  const open = inputs.filter((input) => isOpenAt(input, output.at));
  if (open.length === 0) return isCommon || !stats.column(field).varies ? null : lastInTurn(match, outputsIn);

  const near = holders.slice(Math.max(0, inputs.length - CHECKED_HOLDERS), inputs.length + 1);
  // The last round of a loop sends nothing.
  const done = near.filter((holder) => !holder.isDropped && holder.until !== Infinity && holder !== holders.at(-1));
  if (!stats.isAlwaysWithin(field) || done.some(({ at, until }) => outputsIn(at, until ?? at).length === 0))
    return null;
  if (open.length === 1 || isLoop(open, near, outputsIn)) return open.at(-1) ?? null;
  return open.length <= CHECKED_HOLDERS ? firstAnswered(open, inputs, outputsIn) : null;
}

/** Without an answer to go by, each holder must have had as many outputs as the first, before the next came. */
function lastInTurn<I extends Input>({ holders, inputs }: Match<I>, outputsIn: OutputsIn): I | null {
  const counts = inputs.map(({ at }, place) => outputsIn(at, holders[place + 1]?.at ?? Infinity).length);
  return counts.every((count) => count === counts[0]) ? (inputs.at(-1) ?? null) : null;
}

/** Whether each input is what the one before it has sent. The next round can arrive before the program has acked. */
function isLoop(open: readonly Input[], near: readonly Input[], outputsIn: OutputsIn): boolean {
  // A handler that sends two messages can still be at work when the first comes back.
  if (near.slice(1).some(({ at }, place) => outputsIn(near[place]?.at ?? at, at).length !== 1)) return false;
  return open.slice(1).every((next, place) => {
    const { at, content } = open[place] as Input;
    return content !== next.content && outputsIn(at, next.at).some((sent) => sent.content === next.content);
  });
}

/** The input that is answered first, if one output comes before each answer, as from one handler with a buffer. */
function firstAnswered<I extends Input>(open: readonly I[], all: readonly I[], outputsIn: OutputsIn): I | null {
  const byAnswer = open.toSorted((a, b) => (a.until ?? 0) - (b.until ?? 0));
  const earlierEnds = all.flatMap((input) => (open.includes(input) ? [] : (input.until ?? input.at)));
  const times = [Math.max(open[0]?.at ?? 0, ...earlierEnds), ...byAnswer.map(({ until }) => until ?? 0)];
  const isInTurn = byAnswer.every((_, place) => outputsIn(times[place] ?? 0, times[place + 1] ?? 0).length === 1);
  return isInTurn && times.at(-1) !== Infinity ? (byAnswer[0] ?? null) : null;
}
