import {
  isKeyWrite,
  isObjectChunk,
  isObjectWrite,
  shapeOf,
  wasFine,
  type Sent,
  type Delivery,
} from '../../program/model/ledger.ts';
import { killAfter, type ConsumerReading, type Evidence } from './evidence.ts';
import { isOver, type Deliveries } from './judge-deliveries.ts';
import { matchResults, type ResultMatch } from './match-results.ts';
import type { Message } from './messages.ts';

/*
 * A work record has a worker's inputs and results, with one entry for each piece of work:
 *
 *     input (a message of a consumer) ──► its deliveries ──► the publishes for each ──► their copies in the streams
 *
 * The entries that no fault touched show what the worker usually does. The other entries are compared with them.
 */

/** The shortest time that Jetlab waits for the result of an input that is already acked. */
const MIN_RESULT_WAIT_MS = 2_000;
/**
 * When results can be matched to inputs only by their order, the matches are trusted only if the worker is regular: at
 * least this share of the inputs that no fault hit must have the same number of results.
 */
const MIN_REGULAR_SHARE = 0.9;
/**
 * The minimum number of inputs needed to learn the usual number of results per subject. With fewer inputs, their result
 * counts could be equal by chance.
 */
const MIN_SAMPLES = 5;

export interface Entry {
  input: Deliveries;
  /** The deliveries that reached the program. There is at least one. */
  arrived: Delivery[];
  last: Delivery;
  /** The publishes that were matched to this input as its results, oldest first. */
  matches: ResultMatch[];
  /** Whether the consumer will not deliver the input again. */
  isFinished: boolean;
  /** Whether a fault has touched the input or one of its results. */
  isTouched: boolean;
}

/** A stream in which a worker stores results. */
export interface Output {
  stream: string;
  /** The fewest and the most results in this stream for an input that no fault has hit. */
  min: number;
  max: number;
  /** Whether every input is expected to have a result in this stream. */
  isDue: boolean;
  /** The fraction of inputs that have a result in this stream. Inputs that a fault has hit are not counted. */
  share: number;
  /**
   * The usual number of results per input, by subject pattern (see `shapeOf`). A pattern is included only if that
   * number is the same for all inputs that no fault has hit. Writes to KV buckets and object stores are left out,
   * because one result can take several such writes.
   */
  perSubject: ReadonlyMap<string, number>;
  /**
   * Maps each KV key pattern to the most writes that a single input caused. Inputs that a fault has hit are not
   * counted.
   */
  maxPerKey: ReadonlyMap<string, number>;
}

/** The inputs and results of one program for one consumer. */
export interface WorkRecord {
  program: string;
  stream: string;
  consumer: string;
  needsAcks: boolean;
  entries: Entry[];
  outputs: Output[];
  /** How long after the ack of an input its result can still come. */
  resultWaitMs: number;
}

/** Ties a publish to one input that it is a result of, and to the record of that input. */
export interface Result {
  record: WorkRecord;
  entry: Entry;
  match: ResultMatch;
}

/** The inputs and results of all programs. */
export interface WorkRecords {
  all: WorkRecord[];
  /**
   * Maps each publish that is a result to the inputs that it belongs to, oldest first. One publish can be the result of
   * several inputs.
   */
  results: Map<Sent, Result[]>;
}

export function workRecordsOf(
  inputs: readonly Deliveries[],
  messages: readonly Message[],
  evidence: Evidence,
): WorkRecords {
  const arrived = inputs.filter((input) => input.some(({ hasArrived }) => hasArrived));
  const lastUse = new Map<number, number>();
  for (const { connection, at } of [...evidence.ledger.sent, ...evidence.ledger.taken])
    lastUse.set(connection, Math.max(at, lastUse.get(connection) ?? 0));
  for (const connection of evidence.ledger.open) lastUse.delete(connection);

  const all = [...Map.groupBy(arrived, ([{ program }]) => program)].flatMap(([program, own]) => {
    const published = messages.filter(({ first }) => first.program === program);
    const matches = Map.groupBy(matchResults(own, published, evidence), ({ input }) => input);
    return [...Map.groupBy(own, ([{ stream, consumer }]) => `${stream} ${consumer}`).values()].flatMap((group) =>
      group[0] === undefined ? [] : recordOf(group[0][0], group, matches, { ...evidence, closedAt: lastUse }),
    );
  });
  const results = all.flatMap((record) =>
    record.entries.flatMap((entry) => entry.matches.map((match) => ({ record, entry, match }))),
  );
  return { all, results: Map.groupBy(results, ({ match }) => match.attempt) };
}

/** Returns the publishes that are each the result of several inputs, such as the sum of a batch. */
export function combinedOf(entries: readonly Entry[]): Sent[] {
  const matches = entries.flatMap((entry) => entry.matches);
  return [...Map.groupBy(matches, ({ attempt }) => attempt)].flatMap(([attempt, own]) =>
    own.length > 1 ? attempt : [],
  );
}

/** @param e.closedAt for each connection that has ended, the time of its last message */
function recordOf(
  { program, stream, consumer }: Delivery,
  inputs: readonly Deliveries[],
  tiesByInput: ReadonlyMap<Deliveries, ResultMatch[]>,
  e: Evidence & { closedAt: ReadonlyMap<number, number> },
): WorkRecord {
  const reading = e.consumers.find((item) => item.stream === stream && item.name === consumer);
  const delays = inputs.flatMap((input) =>
    (tiesByInput.get(input) ?? [])
      .slice(0, 1)
      .map(({ attempt, delivery }) => attempt.at - (delivery.repliedAt ?? Infinity)),
  );
  const resultWaitMs = delays.reduce((max, ms) => Math.max(max, 2 * ms), MIN_RESULT_WAIT_MS);
  const entries = inputs.map((input): Entry => {
    const arrived = input.filter(({ hasArrived }) => hasArrived);
    const last = input.at(-1) ?? input[0];
    const matches = tiesByInput.get(input) ?? [];
    const endedAt = Math.min(killAfter(last.at, e) ?? Infinity, e.closedAt.get(last.connection) ?? Infinity);
    const isCutOff = endedAt - (last.repliedAt ?? last.at) < resultWaitMs;
    const isTouched =
      last.attempt > 1 || last.trip !== null || isCutOff || !matches.every(({ attempt }) => wasFine(attempt));
    return { input, arrived, last, matches, isTouched, isFinished: isFinished(last, reading) };
  });
  const outputs = [
    ...Map.groupBy(
      entries.flatMap(({ matches }) => matches),
      ({ message }) => message.stream,
    ),
  ].flatMap(([name, matches]) => outputOf(name, matches, entries, e.now - resultWaitMs) ?? []);
  for (const entry of entries)
    entry.matches = entry.matches.filter(({ message }) => outputs.some((output) => output.stream === message.stream));
  const needsAcks = reading ? reading.ackPolicy !== 'none' : entries.some(({ last }) => last.reply !== null);
  return { program, stream, consumer, needsAcks, entries, outputs, resultWaitMs };
}

function isFinished(last: Delivery, consumer: ConsumerReading | undefined): boolean {
  const isAckLost = last.trip === 'program.lose-delivery-ack' || last.trip === 'program.cut';
  if ((last.reply === 'ack' || last.reply === 'term') && !isAckLost) return true;
  return consumer === undefined ? last.reply === null : isOver(consumer, last);
}

/**
 * Learns how many results an input usually gets in a stream. Returns `null` if the publishes to that stream are
 * probably not results at all: they were matched to inputs only by order, and their number varies from input to input.
 *
 * @param dueBefore an input that was acked after this time may still get its result
 */
function outputOf(
  stream: string,
  matches: readonly ResultMatch[],
  entries: readonly Entry[],
  dueBefore: number,
): Output | null {
  const samples = entries
    .filter(({ isTouched, isFinished, last }) => !isTouched && isFinished && last.reply !== 'term')
    .flatMap(({ matches: own, last }) => {
      const results = new Set(own.flatMap(({ message }) => (message.stream === stream ? message : [])));
      return results.size === 0 && (last.repliedAt ?? last.at) > dueBefore ? [] : [results];
    });
  const counts = samples.map(({ size }) => size).toSorted((a, b) => a - b);
  const [min = 0, usual = 0, max = 0] = [counts[0], counts[counts.length >> 1], counts.at(-1)];
  const share = counts.filter((count) => count > 0).length / Math.max(1, counts.length);
  const output = {
    stream,
    min,
    max,
    share,
    isDue: min > 0,
    perSubject: constantCounts(samples),
    maxPerKey: mostWrites(samples),
  };
  if (matches.some(({ by }) => by === 'content')) return output;
  const isRegular = usual > 0 && counts.filter((count) => count === usual).length >= MIN_REGULAR_SHARE * counts.length;
  return isRegular ? { ...output, min: usual, max: usual } : null;
}

function constantCounts(samples: readonly ReadonlySet<Message>[]): Map<string, number> {
  if (samples.length < MIN_SAMPLES) return new Map();
  const [first = [], ...others] = samples.map(countBySubject);
  return new Map([...first].filter(([subject, count]) => others.every((other) => other.get(subject) === count)));
}

function mostWrites(samples: readonly ReadonlySet<Message>[]): Map<string, number> {
  const most = new Map<string, number>();
  for (const sample of samples) {
    const writes = [...sample].filter(({ first }) => isKeyWrite(first));
    for (const [key, { length }] of Map.groupBy(writes, ({ first }) => shapeOf(first.subject)))
      most.set(key, Math.max(length, most.get(key) ?? 0));
  }
  return most;
}

/** Counts messages by subject pattern (see `shapeOf`). Writes to KV buckets and object stores are left out. */
export function countBySubject(messages: ReadonlySet<Message>): Map<string, number> {
  const plain = [...messages].filter(
    ({ first }) => !isKeyWrite(first) && !isObjectWrite(first) && !isObjectChunk(first),
  );
  const bySubject = Map.groupBy(plain, ({ first }) => shapeOf(first.subject));
  return new Map([...bySubject].map(([subject, { length }]) => [subject, length]));
}
