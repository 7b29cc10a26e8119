import type { Delivery } from '../../program/model/ledger.ts';
import { isInPeriod, type Evidence } from './evidence.ts';
import type { ResultMatch } from './match-results.ts';
import { countUnsure } from './unsure-inputs.ts';
import type { Work } from './verdict.ts';
import { combinedOf, countBySubject, type WorkRecord, type Entry } from './work-records.ts';

/** Summarizes one program's inputs and results for one consumer in the judged period. */
export function workOf(record: WorkRecord, evidence: Evidence): Work {
  const { program, stream, consumer, needsAcks, entries, outputs } = record;
  const judged = entries.filter(({ arrived }) => arrived.some(({ at }) => isInPeriod(at, evidence)));
  const times = judged
    .flatMap(({ last, matches }) =>
      last.repliedAt === null ? [] : Math.max(last.repliedAt, matches[0]?.attempt.at ?? 0) - last.at,
    )
    .toSorted((a, b) => a - b);
  // Count redeliveries after the judged period too, because an ack that was lost within the period causes a redelivery
  // later.
  const isCaused = ({ at, isFromNewConsumer }: Delivery) =>
    isFromNewConsumer ? isInPeriod(at, evidence) : at >= evidence.from;
  const countAgain = (some: Entry[]) =>
    some.reduce((sum, { arrived }) => sum + arrived.slice(1).filter(isCaused).length, 0);
  const isEarly = ({ delivery, attempt }: ResultMatch) =>
    delivery.reply === 'ack' && (delivery.repliedAt ?? Infinity) < (attempt.answeredAt ?? Infinity);
  const late = judged.flatMap(({ matches }) => matches.filter(isEarly));
  return {
    program,
    stream,
    consumer,
    needsAcks,
    inputs: judged.length,
    acked: judged.filter(({ last }) => last.reply === 'ack').length,
    rejected: judged.filter(({ arrived }) =>
      ['nak', 'term'].includes(arrived.findLast(({ reply }) => reply)?.reply ?? ''),
    ).length,
    again: countAgain(judged),
    againUnseen: countAgain(judged.filter(({ matches }) => matches.length === 0)),
    resultsIn: outputs.map((output) => output.stream),
    isResultDue: outputs.some(({ isDue }) => isDue),
    hasOptionalResults: outputs.some(({ isDue }) => !isDue),
    hasSeveralResults: entries.some(hasSeveralOnSubject),
    unsure: countUnsure(record, evidence),
    combinesInputs: combinedOf(entries).length > 0,
    ackedEarly: judged.filter(({ matches }) => matches.some(isEarly)).length,
    lateIn: [...new Set(late.map(({ message }) => message.stream))],
    workMs: times[times.length >> 1] ?? null,
  };
}

/** Whether an input that no fault has hit has several results on one subject pattern. */
function hasSeveralOnSubject({ isTouched, matches }: Entry): boolean {
  const counts = countBySubject(new Set(matches.map(({ message }) => message)));
  return !isTouched && [...counts.values()].some((count) => count > 1);
}
