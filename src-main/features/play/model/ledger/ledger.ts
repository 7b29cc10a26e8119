import { subjectMatches } from '#basics/subject/subject.ts';
import { MessageRoutes, type Stop } from '#features/design/model/system/message-routes.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import type { LossCause } from '../balance.ts';
import type { Rename } from '../edit-plan.ts';
import type { LossEvidence, PublishError } from '../explain-loss.ts';
import { isLimit, type Publication, type PlanLine, type PlayPlan } from '../plan.ts';
import type { Origin } from '../timing/origin.ts';
import { DueLines } from './due-lines.ts';
import { FlowMeter } from './flow-meter.ts';
import { LineLedger } from './line-ledger.ts';
import { PublicationRegistry } from './publication-registry.ts';
import { StreamLedger } from './stream-ledger.ts';

/** A core NATS message counts as lost if it has not arrived this long after it was sent. */
const CORE_TIMEOUT_MS = 3_000;
/** A core NATS message that takes longer than this shows a backlog, as on an overloaded machine. */
const LATE_MS = 1_000;

/** A message as its publisher has sent it. */
interface Sent {
  subject: string;
  origin: Origin | null;
}

/**
 * Tracks every message of the stand-ins by its id. When a message is sent, the ledger expects it on each line that it
 * should reach. If it arrives on another line, the ledger starts tracking it there too. The ledger has no clock and
 * does no I/O.
 */
export class Ledger {
  readonly lines = new Map<string, LineLedger>();
  readonly streams = new Map<string, StreamLedger>();
  readonly flows = new FlowMeter();
  routes = new MessageRoutes({ mappings: [], streams: [] });
  /**
   * The number of messages that could not be followed: a mapping chose their subject at random, Jetlab never saw that
   * subject, and no line counted them.
   */
  untraced = 0;
  /** The source subjects of the mappings that at least one message has matched. */
  readonly usedMappings = new Set<string>();
  readonly publications = new PublicationRegistry<LineLedger>();
  /**
   * The messages for which a mapping chooses the subject at random, by id. An entry stays until Jetlab's subscriber
   * sees the chosen subject, or until it times out.
   */
  readonly #unmapped = new Map<number, Sent & { sentAt: number }>();
  #mapsTo = new Map<string, string[]>();
  #due = new DueLines([], this.streams);
  /** When a core NATS message last arrived late. */
  #lateAt = -Infinity;

  /** Switches to a new plan. The counts of the previous plan are kept, also for services that were renamed. */
  usePlan(plan: PlayPlan, now: number, renames: readonly Rename[] = []): void {
    for (const rename of renames) this.#rename(rename, plan);
    this.routes = new MessageRoutes(plan);
    this.#mapsTo = new Map(Object.entries(plan.mapsTo));
    for (const publication of plan.publications) {
      this.publications.use(publication);
      if (publication.service !== null) this.flows.counter(`service ${publication.service}`, publication.element, now);
    }
    const ledgers = plan.streams.map((stream) => this.streams.get(stream.name) ?? new StreamLedger(stream));
    this.streams.clear();
    for (const [at, stream] of plan.streams.entries()) {
      const tracked = ledgers[at];
      if (tracked) this.streams.set(stream.name, Object.assign(tracked, { stream, lines: [], rest: null, copies: [] }));
    }
    for (const copy of ledgers) for (const { name } of copy.stream.origins) this.streams.get(name)?.copies.push(copy);
    const lines = plan.lines.map((line) => this.#useLine(line, now));
    this.#due = new DueLines(lines, this.streams);
    // Remove the old lines only after the new lines are set up, so that the new lines can take over their waiting
    // messages.
    const kept = new Set(lines);
    const removed = [...this.lines.values()].filter((tracked) => !kept.has(tracked));
    for (const tracked of removed) tracked.isRemoved = true;
    for (const tracked of removed) tracked.remove();
  }

  /**
   * Returns the id for the next message of a publication, and the number of messages that the publication has sent so
   * far.
   */
  nextId(publication: Publication): { id: number; count: number } {
    return this.publications.nextId(publication);
  }

  /** Returns the publication that a message belongs to; `undefined` if no stand-in has sent this id. */
  publicationOf(id: number): Publication | undefined {
    return this.publications.publicationOf(id);
  }

  /**
   * Call this just before publishing a message. It records the message as expected on each line that it should reach.
   * Returns the streams that must store the message; none if a mapping chooses its subject at random.
   */
  send(id: number, subject: string, now: number, origin: Origin | null = null): Stop[] {
    const publication = this.publicationOf(id);
    if (publication === undefined) return [];
    if (publication.service !== null) this.#pass(`service ${publication.service}`, publication.element, now);
    for (const source of this.routes.mappingsOf(subject)) this.usedMappings.add(source);
    const mapped = this.routes.mapped(subject);
    if (mapped !== null) return this.#expect(id, publication, { subject, origin }, mapped, now);
    this.#unmapped.set(id, { subject, origin, sentAt: now });
    return [];
  }

  /**
   * Records the subject that a mapping chose at random for a message, and expects the message on the lines of that
   * subject.
   */
  mapped(id: number, subject: string, now: number): void {
    const publication = this.publicationOf(id);
    const sent = this.#unmapped.get(id);
    if (!publication || !sent) return;
    this.#unmapped.delete(id);
    this.published(id, this.#expect(id, publication, sent, subject, now), 'unknown', now);
  }

  /**
   * Records the result of a publish to a stream.
   *
   * @param outcome the sequence from the ack; `unknown` if the stream may have stored the message; `failed` if it has
   *   not stored it
   * @param error the last error with which the publish was answered
   */
  published(
    id: number,
    stops: readonly Stop[],
    outcome: number | 'unknown' | 'failed',
    now: number,
    error: PublishError | null = null,
  ): void {
    const cause = typeof outcome === 'number' ? 'not-copied' : error?.isRefusal ? 'refused' : 'no-ack';
    const [first] = stops;
    if (first && typeof outcome === 'number') this.stored(first.stream, outcome, id, first.subject, now);
    for (const { stream, subject, origin } of stops) {
      for (const line of this.streams.get(stream)?.linesFor(subject) ?? []) {
        const waiting = line.waiting.get(id);
        if (waiting === undefined || waiting.seq !== null) continue;
        if (first && error) line.noteError(first.stream, error);
        if (outcome === 'failed') line.lose(id, cause);
        else waiting.expected = { since: now, cause, origin };
      }
    }
  }

  /**
   * Records that a stream has stored a message. Jetlab learns this from an ack, from a delivery, or by reading the
   * stream.
   */
  stored(stream: string, seq: number, id: number, subject: string, now: number, copiedFrom?: string): void {
    const tracked = this.streams.get(stream);
    const publication = this.publicationOf(id);
    if (!tracked || !publication || !tracked.locate(seq, id, subject, now)) return;
    const to: ElementId = `stream ${stream}`;
    const { origins, subjects } = tracked.stream;
    const { name: origin } =
      origins.find(({ name }) => name === copiedFrom || origins.length + subjects.length === 1) ?? {};
    const from: ElementId = origin === undefined ? this.#arrivedAs(publication, subject) : `stream ${origin}`;
    if (from !== to) this.#pass(from, to, now);
    const republished = this.routes.republished(stream, subject);
    if (republished === null) return;
    const stops = this.routes.stops(republished);
    this.#due.expect(id, republished, stops, now);
    this.published(id, stops, 'unknown', now);
  }

  /** Records that an instance of the reader holds a message. */
  delivered(line: LineLedger, id: number, subject: string, now: number): void {
    const { through } = line.line;
    if (through.kind === 'core' && through.queue !== null && !line.waiting.has(id)) {
      this.#due.withdrawFromQueue(id, subject, through.queue);
    }
    // A delivery proves that the stream stored the message, so record that on the line. The line may not know it yet:
    // if the consumer's filter was changed after the message was stored, the line did not expect the message then.
    if (through.kind !== 'core') line.stored.add(id);
    else if (line.causeOf(id) === 'disconnected' || now - (line.waiting.get(id)?.expectedAt ?? now) > LATE_MS) {
      this.#lateAt = now;
    }
    line.forgetLoss(id);
    const waiting = line.expect(id, subject, now);
    if (waiting === undefined) return;
    waiting.held += 1;
    waiting.deliveries += 1;
    waiting.missingSince = null;
  }

  /** Records that the reader has handled a message. `id` is `null` if no stand-in has sent it. */
  handled(line: LineLedger, id: number | null, service: string, now: number): void {
    if (id === null) line.foreign += 1;
    else line.handle(id);
    const { through, consumer, subjects } = line.line;
    const to: ElementId = `service ${service}`;
    if (through.kind === 'core') return this.#pass(`subject ${subjects[0]}`, to, now);
    const stream: ElementId = `stream ${through.stream}`;
    if (through.kind === 'bucket') return this.#pass(stream, to, now);
    const element: ElementId = `consumer ${through.stream}/${consumer?.plannedName}`;
    this.#pass(stream, element, now);
    this.#pass(element, to, now);
  }

  /**
   * Records that an instance of the reader has failed to handle a message.
   *
   * @param delivery the consumer's delivery count for the message
   */
  failed(line: LineLedger, id: number, delivery: number): void {
    const config = line.line.consumer?.config;
    if (config === undefined || config['ack_policy'] === 'none') return this.dropped(line, id, 'handler-failed');
    const max = config['max_deliver'];
    this.dropped(line, id, isLimit(max) && delivery >= max ? 'max-deliver' : null);
  }

  /**
   * Records that an instance of the reader has given up a message without handling it.
   *
   * @param cause why the message is lost; `null` if it will be redelivered
   */
  dropped(line: LineLedger, id: number, cause: LossCause | null): void {
    const waiting = line.waiting.get(id);
    if (waiting === undefined) return;
    waiting.held = Math.max(0, waiting.held - 1);
    const lostTo = cause ?? (line.isRemoved ? 'line-removed' : null);
    if (waiting.held === 0 && lostTo !== null) line.lose(id, lostTo);
  }

  /** Counts each core NATS message that has not arrived in time as lost, unless late messages are still arriving. */
  expire(now: number): void {
    if (now - this.#lateAt < CORE_TIMEOUT_MS) return;
    for (const [id, { subject, sentAt }] of this.#unmapped) {
      if (now - sentAt < CORE_TIMEOUT_MS) break;
      this.#unmapped.delete(id);
      const publication = this.publicationOf(id);
      // The subscriber with which Jetlab watches the mapping's destinations may have missed the message. So record no
      // loss if a stream or a reader got the message.
      const isExpected = (): boolean => [...this.publications.linesOf(id)].some((line) => line.knows(id));
      if (!publication || isExpected()) continue;
      const cause = this.routes.effectOn(subject) === 'drops' ? 'mapped-away' : 'disconnected';
      const unmappedStops = this.routes.stops(subject);
      this.#due.recordMissed({ id, publication, reached: [], isStored: false, unmappedStops, cause }, now);
      if (!isExpected()) this.untraced += 1;
    }
    for (const line of this.#due.core) {
      for (const [id, { expectedAt, held }] of line.waiting) {
        if (now - expectedAt < CORE_TIMEOUT_MS) break;
        if (held === 0) line.lose(id, line.unsubscribedAt >= expectedAt ? 'not-subscribed' : 'disconnected');
      }
    }
  }

  /**
   * The number of messages whose outcome is still open: no reader is handling them, and they are not known to wait in a
   * stream.
   */
  get undecided(): number {
    let count = this.#unmapped.size;
    for (const line of this.lines.values()) {
      const isRest = line.line.consumer === null;
      for (const { held, seq, missingSince, isUnconfirmed } of line.waiting.values()) {
        if (held === 0 && (seq === null || missingSince !== null || isUnconfirmed || isRest)) count += 1;
      }
    }
    return count;
  }

  /** What Jetlab has observed about the losses of a line, for `explainLoss`. */
  evidenceOf({ line: { through }, errors, missedOrigins }: LineLedger): LossEvidence {
    const stream = through.kind === 'core' ? undefined : this.streams.get(through.stream);
    return {
      errors,
      reachedLimits: [...(stream?.reachedLimits ?? [])],
      missedOrigins: [...missedOrigins].map((name) => {
        const { reachedLimits = [], generation = 0 } = this.streams.get(name) ?? {};
        return { name, reachedLimits: [...reachedLimits], hasRestarted: generation > 0 };
      }),
      streamOf: (name) => this.streams.get(name)?.stream,
    };
  }

  /**
   * Renames a service in the lines that it reads. A core subscription keeps its line and counts. A renamed consumer is
   * a new consumer for the server, so it gets a new line.
   */
  #rename([from, to]: Rename, plan: PlayPlan): void {
    for (const tracked of [...this.lines.values()].filter(({ line }) => line.readers.includes(from))) {
      const { key, through, subjects, readers } = tracked.line;
      tracked.line = { ...tracked.line, readers: readers.map((reader) => (reader === from ? to : reader)) };
      if (through.kind !== 'core' || through.queue !== null) continue;
      const next = plan.lines.find(
        (line) => line.through.kind === 'core' && line.subjects[0] === subjects[0] && line.readers.includes(to),
      );
      if (next && !this.lines.has(next.key) && this.lines.delete(key)) this.lines.set(next.key, tracked);
    }
  }

  #useLine(line: PlanLine, now: number): LineLedger {
    const known = this.lines.get(line.key);
    const tracked = known ?? new LineLedger(line, this.publications);
    const before = known && !known.isRemoved ? new LineLedger(known.line, this.publications) : null;
    const isRepublished =
      line.subjects.length > 0 && line.subjects.every((name) => this.routes.isRepublishedTo(toPattern(name)));
    this.lines.set(line.key, Object.assign(tracked, { line, isRemoved: false, isRepublished }));
    for (const [from, to] of flowsOf(line)) this.flows.counter(from, to, now);
    const stream = line.through.kind === 'core' ? undefined : this.streams.get(line.through.stream);
    if (stream === undefined) return tracked;
    if (line.consumer === null) return (stream.rest = tracked);
    stream.lines.push(tracked);
    if (before === null) {
      if ((line.consumer.config['deliver_policy'] ?? 'all') === 'all') stream.expectStored(tracked, () => true, now);
    } else if (String(before.line.consumer?.filters) !== String(line.consumer.filters)) {
      for (const [id, { subject, held }] of tracked.waiting) {
        if (held === 0 && !tracked.takes(subject)) tracked.lose(id, 'line-removed');
      }
      // The consumer's filters have changed, so expect the stored messages that the new filters match. Skip messages
      // that another line of the same reader has already counted.
      const others = [...this.lines.values()].filter((other) => other.line.readers.includes(line.readers[0] ?? ''));
      const isCounted = (id: number) =>
        others.some(
          (other) =>
            other.handled.has(id) ||
            (other !== tracked && other.causeOf(id)) ||
            (other.line.through.kind === 'core' && other.waiting.has(id)),
        );
      stream.expectStored(tracked, (id, subject) => !before.takes(subject) && !isCounted(id), now);
    }
    return tracked;
  }

  /**
   * Expects a message on the lines that it reaches, and records it as lost on the planned lines that it misses.
   *
   * @param subject the result of applying the mappings to `sentAs`
   */
  #expect(
    id: number,
    publication: Publication,
    { subject: sentAs, origin }: Sent,
    subject: string,
    now: number,
  ): Stop[] {
    const arrivedAs = this.#arrivedAs(publication, subject);
    if (arrivedAs !== publication.element) this.#pass(publication.element, arrivedAs, now);
    const stops = this.routes.stops(subject);
    const reached = this.#due.expect(id, subject, stops, now);
    if (origin !== null) for (const { waiting } of reached) Object.assign(waiting.get(id) ?? {}, { origin });
    const isStored = stops.length > 0;
    if (isStored && subject === sentAs) return stops;
    const unmappedStops = subject === sentAs ? [] : this.routes.stops(sentAs);
    const cause = this.routes.effectOn(sentAs) === 'none' ? 'not-stored' : 'mapped-away';
    this.#due.recordMissed({ id, publication, reached, isStored, unmappedStops, cause }, now);
    return stops;
  }

  /**
   * Returns the canvas element of the planned subject to which the mappings have sent a message, or else the
   * publication's own element.
   */
  #arrivedAs(publication: Publication, subject: string): ElementId {
    const target = this.#mapsTo.get(publication.name)?.find((name) => subjectMatches(subject, toPattern(name)));
    return target === undefined ? publication.element : `subject ${target}`;
  }

  #pass(from: ElementId, to: ElementId, now: number): void {
    this.flows.counter(from, to, now).total += 1;
  }
}

/**
 * Converts a row of the balance to lines on the canvas: one from the row's subject, consumer or bucket to each reader.
 */
export function flowsOf({ through, subjects, readers, consumer }: PlanLine): [ElementId, ElementId][] {
  const from: ElementId =
    through.kind === 'core'
      ? `subject ${subjects[0]}`
      : through.kind === 'bucket'
        ? `stream ${through.stream}`
        : `consumer ${through.stream}/${consumer?.plannedName}`;
  return readers.map((reader) => [from, `service ${reader}`]);
}
