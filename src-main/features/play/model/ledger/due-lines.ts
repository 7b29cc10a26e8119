import { PatternIndex } from '#basics/subject/pattern-index.ts';
import type { Stop } from '#features/design/model/system/message-routes.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import type { LossCause } from '../balance.ts';
import type { Publication, PlanLine } from '../plan.ts';
import type { LineLedger } from './line-ledger.ts';
import type { StreamLedger } from './stream-ledger.ts';

/** A message that may miss its planned readers, because a mapping renamed or dropped it, or no stream stores it. */
export interface Diverted {
  id: number;
  publication: Publication;
  /** The lines that the message does reach. */
  reached: readonly LineLedger[];
  isStored: boolean;
  /** The streams that would get the message if it were not mapped; empty if no mapping changed its subject. */
  unmappedStops: readonly Stop[];
  cause: LossCause;
}

/** Finds the lines of a plan on which a message should arrive, and records the message as expected or lost on them. */
export class DueLines {
  readonly core: readonly LineLedger[];
  readonly #streams: ReadonlyMap<string, StreamLedger>;
  readonly #coreByPattern = new PatternIndex<LineLedger>();
  readonly #bySubject = new Map<string, LineLedger[]>();

  constructor(lines: readonly LineLedger[], streams: ReadonlyMap<string, StreamLedger>) {
    this.#streams = streams;
    this.core = lines.filter(isCore);
    for (const tracked of this.core) this.#coreByPattern.add(patternOf(tracked.line), tracked);
    for (const tracked of lines) {
      for (const name of tracked.line.subjects)
        this.#bySubject.set(name, [...(this.#bySubject.get(name) ?? []), tracked]);
    }
  }

  /**
   * Records a message as expected on the core NATS lines that match its subject, and on the lines of the streams that
   * get the message (`stops`). Returns all these lines.
   */
  expect(id: number, subject: string, stops: readonly Stop[], now: number): LineLedger[] {
    const due = [...this.#coreByPattern.colliding(subject)];
    const queues = new Set<string | null>();
    // The server gives a message to one member of a queue group, so only one of the group's lines expects the message.
    // Prefer the line that has already received it, and then a line whose reader is subscribed.
    const rank = (line: LineLedger): number => (line.knows(id) ? 2 : Number(line.isSubscribed));
    for (const line of due.toSorted((a, b) => rank(b) - rank(a))) {
      const queue = queueOf(line);
      if (queue !== null && queues.has(queue)) continue;
      queues.add(queue);
      if (line.hasOwnReader) line.unobserved.add(id);
      else if (line.expect(id, subject, now)?.held === 0 && !line.isSubscribed) line.lose(id, 'not-subscribed');
    }
    for (const stop of stops) {
      const lines = this.#linesAt(stop);
      for (const line of lines) line.expect(id, stop.subject, now);
      due.push(...lines);
    }
    return due;
  }

  /**
   * Records a message as lost on each line that it should reach according to the design. Skips a line whose reader gets
   * the message on another line.
   */
  recordMissed({ id, publication, reached, isStored, unmappedStops, cause }: Diverted, now: number): void {
    const planned =
      publication.kind === 'message' || publication.kind === 'request'
        ? (this.#bySubject.get(publication.name) ?? [])
        : [];
    // If a mapping has sent the message to another stream, count it as missed only on planned lines that have a reader.
    let inStreams = unmappedStops
      .flatMap((stop) => this.#linesAt(stop))
      .filter((tracked) => !isStored || (tracked.line.readers.length > 0 && planned.includes(tracked)));
    if (inStreams.length === 0 && !isStored && (publication.isCritical || reached.length === 0)) {
      inStreams = planned.filter((tracked) => !isCore(tracked));
    }
    for (const line of [...planned.filter(isCore), ...inStreams]) {
      if (reached.some((other) => other === line || other.sharesReader(line))) continue;
      if (line.expect(id, '', now)) line.lose(id, cause);
    }
  }

  /**
   * Stops expecting a message on the lines of a queue group. The server delivers a message to only one member of the
   * group, even if the members subscribe to different patterns.
   */
  withdrawFromQueue(id: number, subject: string, queue: string): void {
    for (const line of this.#coreByPattern.colliding(subject)) if (queueOf(line) === queue) line.withdraw(id);
  }

  #linesAt({ stream, subject }: Stop): LineLedger[] {
    return this.#streams.get(stream)?.linesFor(subject) ?? [];
  }
}

/** The subject that the readers of a line over core NATS subscribe to. */
export function patternOf({ subjects: [subject = ''] }: PlanLine): string {
  return toPattern(subject);
}

function isCore({ line }: LineLedger): boolean {
  return line.through.kind === 'core';
}

function queueOf({ line: { through } }: LineLedger): string | null {
  return through.kind === 'core' ? through.queue : null;
}
