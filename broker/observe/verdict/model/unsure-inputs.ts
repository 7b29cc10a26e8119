import { isKeyWrite, isObjectChunk, isObjectWrite, wasFine } from '../../program/model/ledger.ts';
import { isInPeriod, type Evidence } from './evidence.ts';
import type { ResultMatch } from './match-results.ts';
import type { WorkRecord, Entry, Output } from './work-records.ts';

/*
 * If a worker's inputs get different numbers of results, an input with few results proves nothing: it may need no more,
 * or the worker may have dropped the rest after a fault. Such an input is called unsure. It stops being unsure if
 * another input was interrupted in the same way and the worker went on to publish results for that input.
 */

/** Jetlab checks a stream for lost results only if at least this fraction of the inputs has a result in it. */
const MIN_SHARE = 1 / 8;

/** How the work on one input was interrupted, and what became of it. */
interface Interruption {
  /**
   * A key for comparing interruptions. Two inputs with the same key were interrupted at the same point of the worker's
   * code.
   */
  kind: string;
  /** Whether the worker went on to publish results afterwards. */
  wentOn: boolean;
}

/** Counts the acked inputs of the judged period that may lack results because of a fault. */
export function countUnsure({ entries, outputs }: WorkRecord, evidence: Evidence): number {
  const unsure = new Set<Entry>();
  for (const output of outputs) {
    for (const interruptionOf of [beforeResults, betweenResults]) {
      const interrupted = entries
        .filter(({ isTouched, isFinished, last }) => isTouched && isFinished && last.reply === 'ack')
        .flatMap((entry) => {
          const interruption = interruptionOf(entry, output, outputs);
          return interruption === null ? [] : { entry, ...interruption };
        });
      const proved = new Set(interrupted.flatMap(({ kind, wentOn }) => (wentOn ? kind : [])));
      for (const { entry, kind } of interrupted) {
        const wasFinishedOnce = entry.arrived.some((earlier) => earlier !== entry.last && earlier.reply === 'ack');
        if (!proved.has(kind) && !wasFinishedOnce && isInPeriod(interruptedAt(entry), evidence)) unsure.add(entry);
      }
    }
  }
  return unsure.size;
}

/** When a fault first hit an input or one of its publishes. */
function interruptedAt({ input, matches, last }: Entry): number {
  const hit = [
    ...input.filter(({ trip }) => trip !== null),
    ...matches.map(({ attempt }) => attempt).filter((sent) => !wasFine(sent)),
  ];
  return Math.min(last.at, ...hit.map(({ at }) => at));
}

/**
 * Describes how the handling of an input was interrupted before the input had a result in `output`, a stream in which
 * only some inputs get a result. Returns `null` if there was no interruption at that stage.
 */
function beforeResults({ matches, arrived, last }: Entry, output: Output, all: readonly Output[]): Interruption | null {
  if (output.isDue || output.share < MIN_SHARE) return null;
  const own = matches.filter(({ message }) => message.stream === output.stream);
  const others = matches.filter((match) => !own.includes(match));
  // A stream is optional if only some inputs get a result in it. If this input has a result in another optional stream,
  // the worker chose that stream instead of `output`.
  const isOptional = ({ message }: ResultMatch) => all.some(({ stream, isDue }) => stream === message.stream && !isDue);
  const failed = others.filter(({ attempt }) => !wasFine(attempt));
  if (others.some(isOptional) || (last.attempt === 1 && failed.length === 0)) return null;
  const resumedAt = Math.max(last.at, failed[0]?.attempt.at ?? 0);
  const wentOn = own.some(({ attempt }) => attempt.at >= resumedAt);
  if (own.length > 0 && !wentOn) return null;
  // Record which results were stored before the interruption. The worker's next step can depend on them, as when it
  // finds its own claim key in a bucket.
  const stored = others
    .filter(({ attempt, message }) => attempt.at <= resumedAt && message.copies.has(attempt))
    .map(({ attempt, message }) => `${message.stream} ${wasFine(attempt) ? 'acked' : 'unacked'}`);
  return { kind: [arrived.length > 1, ...new Set(stored)].join(), wentOn };
}

/**
 * Describes how an input was interrupted between two of its results, in a stream where the number of results per input
 * varies. Returns `null` if there was no interruption at that stage.
 */
function betweenResults({ matches, last }: Entry, { stream, min, max }: Output): Interruption | null {
  if (max <= Math.max(1, min)) return null;
  const own = matches.filter(
    ({ attempt, message }) =>
      message.stream === stream && !isKeyWrite(attempt) && !isObjectWrite(attempt) && !isObjectChunk(attempt),
  );
  const messagesOf = (some: readonly ResultMatch[]) => new Set(some.map(({ message }) => message));
  const before = messagesOf(own.filter(({ delivery }) => delivery !== last));
  const after = messagesOf(own.filter(({ delivery }) => delivery === last));
  const wentOn = after.size > 1 || [...after].some((message) => !before.has(message));
  const hasStored = own.some(({ delivery, attempt, message }) => delivery !== last && message.copies.has(attempt));
  return hasStored && (wentOn || before.size < max) ? { kind: 'redelivered', wentOn } : null;
}
