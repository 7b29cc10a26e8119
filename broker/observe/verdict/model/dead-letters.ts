import type { Tally } from './tally.ts';
import type { WorkRecord, Entry } from './work-records.ts';

/**
 * For an input whose result is missing from `stream`, returns whether the worker has set the input aside. "Set aside"
 * means that the worker stored a message for the input in a stream that it does not use when the work succeeds. If that
 * message is a copy of the input, it is a dead letter, so nothing is lost. Otherwise it might be just an error report,
 * so `tally` counts the input as impossible to judge.
 */
export function judgeSetAside(
  { matches, last }: Entry,
  stream: string,
  { entries }: WorkRecord,
  tally: Tally,
): boolean {
  const others = matches.filter(
    ({ message, delivery, by }) =>
      message.stream !== stream && message.sequences.length > 0 && delivery === last && by !== 'guess',
  );
  if (others.length === 0) return false;
  const usual = new Set(
    entries.flatMap((entry) => {
      const streams = entry.matches.map(({ message }) => message.stream);
      return !entry.isTouched && streams.includes(stream) ? streams : [];
    }),
  );
  const aside = others.filter(({ message }) => !usual.has(message.stream));
  if (usual.size === 0 || aside[0] === undefined) return false;
  if (!aside.some(({ attempt }) => attempt.print === last.print)) {
    tally.cannotTell(
      `whether the work is lost: in place of the result, ${aside[0].message.stream} has a message that is no copy of the input. Jetlab knows a dead letter by the unchanged payload`,
    );
  }
  return true;
}
