import type { Ledger } from '../ledger/ledger.ts';
import type { LineLedger, Waiting } from '../ledger/line-ledger.ts';
import type { Knobs } from '../status.ts';
import type { PlayTimes, Stage, TimeLimit, Way } from '../times.ts';
import type { Origin } from './origin.ts';
import { SpreadMeter } from './spread-meter.ts';
import { StageMeter } from './stage-meter.ts';

/** A measured load that is this little above a whole number of instances is chance. */
const TOLERANCE = 0.02;
/** A reader that lets a message wait this long, and handles none meanwhile, has stalled. */
const STALL_MS = 2_000;

/** One attempt of a reader on a message. */
export interface Attempt {
  line: LineLedger;
  sentAt: number;
  startedAt: number;
  origin: Origin | null;
  hasHandler: boolean;
}

class WayMeter {
  readonly totals = new SpreadMeter();
  readonly waits = new SpreadMeter();
  readonly works = new SpreadMeter();
  readonly waitsAt = new Map<string, number>();
  readonly passed = new Set<string>();
  isChain = false;
}

/** Measures the times of stages and of whole ways. Like the ledger, it has no clock. */
export class Timings {
  readonly #ledger: Ledger;
  readonly #stages = new Map<LineLedger, StageMeter>();
  /** By the key of the first message's publication, and by the last service. */
  readonly #ways = new Map<string, Map<string, WayMeter>>();
  /** The ids of the first messages that have broken their `within`. */
  readonly #late = new Set<number>();

  constructor(ledger: Ledger) {
    this.#ledger = ledger;
  }

  stageOf(line: LineLedger): StageMeter {
    let stage = this.#stages.get(line);
    if (stage === undefined) this.#stages.set(line, (stage = new StageMeter()));
    return stage;
  }

  /** The origin of a waiting message; `null` if it is unknown. */
  originOf(id: number, { origin, expectedAt }: Waiting): Origin | null {
    const first = origin === null ? this.#ledger.publicationOf(id) : undefined;
    return first?.isCaused === false
      ? { first, firstId: id, since: expectedAt, workMs: 0, passed: [first.key], longest: null, awaitedBy: [] }
      : origin;
  }

  /** The origin of the messages that an attempt sends now. */
  originAfter({ line, sentAt, startedAt, origin }: Attempt, now: number, isAwaited = false): Origin | null {
    if (origin === null) return null;
    const ms = startedAt - sentAt;
    const longest = ms > (origin.longest?.ms ?? -Infinity) ? { row: line.line.key, ms } : origin.longest;
    const awaitedBy = isAwaited ? [...origin.awaitedBy, line.line.key] : [];
    const passed = origin.passed.includes(line.line.key) ? origin.passed : [...origin.passed, line.line.key];
    return { ...origin, workMs: origin.workMs + now - startedAt, passed, longest, awaitedBy };
  }

  /**
   * Records the first attempt that has succeeded on a message.
   *
   * @param isLast whether it has sent nothing on to another reader
   */
  worked(attempt: Attempt, service: string, isLast: boolean, now: number): void {
    const { line, sentAt, startedAt, origin } = attempt;
    const stage = this.stageOf(line);
    stage.waits.add(startedAt - sentAt, now);
    stage.works.add(now - startedAt, now);
    for (const key of origin?.passed ?? []) stage.passed.add(key);
    if (origin !== null && isOverdue(origin, now)) this.#late.add(origin.firstId);
    for (const row of origin?.awaitedBy ?? []) {
      const waiting = this.#ledger.lines.get(row);
      const caller = waiting && this.stageOf(waiting);
      caller?.waitedFor(stage, startedAt - sentAt);
    }
    const end = isLast && origin?.awaitedBy.length === 0 ? this.originAfter(attempt, now) : null;
    if (end === null) return;

    const { first, since, workMs, passed, longest } = end;
    const ways = this.#ways.get(first.key) ?? new Map<string, WayMeter>();
    const way = ways.get(service) ?? new WayMeter();
    this.#ways.set(first.key, ways.set(service, way));
    way.totals.add(now - since, now);
    way.waits.add(now - since - workMs, now);
    way.works.add(workMs, now);
    for (const key of passed) way.passed.add(key);
    way.isChain ||= attempt.hasHandler || origin?.longest !== null;
    if (longest !== null) way.waitsAt.set(longest.row, (way.waitsAt.get(longest.row) ?? 0) + 1);
  }

  /** Updates the rates and backlogs. Call it regularly while the publishers run. */
  sample(now: number): void {
    for (const line of this.#readLines) this.stageOf(line).sample(line, now);
  }

  /** Makes the trends begin anew, because the time before a stop or a start says nothing about them. */
  restart(isNewLoad: boolean): void {
    for (const stage of this.#stages.values()) stage.restart(isNewLoad);
  }

  /** @param endedAt when the readers stopped for the final balance; `null` while they run */
  read(
    knobsOf: (service: string) => Knobs | undefined,
    now: number,
    endedAt: number | null,
  ): Omit<PlayTimes, 'requests'> {
    const isWhole = endedAt !== null;
    const stalls = new Map(isWhole ? [] : this.#readLines.flatMap((line) => this.#stallOf(line, now)));
    const byService = Map.groupBy(this.#readLines, ({ line }) => line.readers[0] ?? '');
    const halted = new Set(isWhole ? [] : [...stalls.keys().map(({ line }) => line.key), ...this.#stopped(knobsOf)]);
    // Times without new messages are still true of a slow publisher, but not behind one that is halted.
    const isOld = (times: SpreadMeter, passed: ReadonlySet<string>) =>
      now - times.lastAt > STALL_MS && !passed.isDisjointFrom(halted);
    const isIdle = (tracked: LineLedger) =>
      halted.has(tracked.line.key) || isOld(this.stageOf(tracked).works, this.stageOf(tracked).passed);
    const stages = [...byService].flatMap(([service, lines]) => {
      const knobs = knobsOf(service);
      const instancesNeeded =
        lines.some(({ line }) => halted.has(line.key)) || lines.every(isIdle) ? null : this.#instancesFor(lines, knobs);
      return lines.map((tracked): Stage => {
        const { key: row, through, subjects, consumer } = tracked.line;
        const { waits, works, trend } = this.stageOf(tracked);
        const stalledAt = stalls.get(tracked);
        return {
          row,
          service,
          through,
          consumer: consumer ? `${consumer.stream}/${consumer.plannedName}` : null,
          subjects,
          waitMs: isIdle(tracked) ? null : waits.read(isWhole),
          workMs: isIdle(tracked) ? null : works.read(isWhole),
          stalledMs: stalledAt === undefined ? null : Math.round(now - stalledAt),
          ...trend,
          instances: knobs?.instances ?? 1,
          instancesNeeded,
        };
      });
    });
    const ways = this.#readWays(isWhole, ({ totals, passed }) => isOld(totals, passed));
    return { stages, ways, limits: this.#readLimits(endedAt) };
  }

  /** The keys of the publications and rows of stopped services. Over core NATS nothing waits, so nothing stalls. */
  #stopped(knobsOf: (service: string) => Knobs | undefined): string[] {
    const owned = [
      ...this.#ledger.publications.records.map(({ publication }) => publication),
      ...this.#readLines.map(({ line }) => ({ key: line.key, service: line.readers[0] })),
    ];
    return owned.filter(({ service }) => knobsOf(service ?? '')?.isRunning === false).map(({ key }) => key);
  }

  get #readLines(): LineLedger[] {
    return [...this.#ledger.lines.values()].filter(({ isRemoved, line }) => !isRemoved && line.readers.length > 0);
  }

  /** The line with the time of its oldest message, if it has stalled. */
  #stallOf(line: LineLedger, now: number): [LineLedger, number][] {
    const [oldest] = line.waiting;
    const { inWork, works } = this.stageOf(line);
    // The ledger does not see when a user's program begins its work.
    if (oldest === undefined || inWork > 0 || line.hasOwnReader) return [];
    const since = oldest[1].expectedAt;
    return now - Math.max(since, works.lastAt) < STALL_MS ? [] : [[line, since]];
  }

  #instancesFor(lines: readonly LineLedger[], knobs: Knobs | undefined): number | null {
    if (knobs === undefined || knobs.isOwnProgram) return null;
    let [shared, ofEach] = [0, 0];
    for (const tracked of lines) {
      const { load } = this.stageOf(tracked);
      const { through, instance, ownSubjects, parts, readers } = tracked.line;
      if (load === null || readers.length > 1) return null;
      // More instances do not help with messages that each of them gets.
      if (instance !== null && parts.length === 0) ofEach += load / knobs.instances;
      else if (through.kind === 'core' && through.queue === null && ownSubjects === null) ofEach += load;
      else shared += load;
    }
    const room = knobs.concurrency - ofEach;
    return room <= 0 ? null : Math.max(1, Math.ceil((shared / room) * (1 - TOLERANCE)));
  }

  #readWays(isWhole: boolean, isOld: (way: WayMeter) => boolean): Way[] {
    const ways = this.#ledger.publications.records.flatMap(({ publication: { key, name: subject, service: from } }) =>
      [...(this.#ways.get(key) ?? [])].flatMap(([to, way]): Way[] => {
        if (isOld(way)) return [];
        const { totals, waits, works, waitsAt, isChain } = way;
        const [totalMs, waitMs, workMs] = [totals.read(isWhole), waits.read(isWhole), works.read(isWhole)];
        const row = [...waitsAt].toSorted(([, a], [, b]) => b - a)[0]?.[0] ?? '';
        return totalMs && waitMs && workMs
          ? [{ subject, from, to, isChain, count: totals.count, totalMs, waitMs, workMs, waitsAt: row }]
          : [];
      }),
    );
    return ways.toSorted((a, b) => b.totalMs.median - a.totalMs.median);
  }

  #readLimits(endedAt: number | null): TimeLimit[] {
    const limited = this.#ledger.publications.records.filter(({ publication }) => publication.withinMs !== null);
    if (limited.length === 0) return [];
    const [late, open] = [new Set(this.#late), new Set<number>()];
    for (const line of this.#readLines) {
      for (const firstId of line.lostOfLimited.values()) late.add(firstId);
      if (endedAt === null) continue;
      for (const [id, waiting] of line.waiting) {
        const origin = this.originOf(id, waiting);
        if (origin !== null) (isOverdue(origin, endedAt) ? late : open).add(origin.firstId);
      }
    }
    const bySubject = (ids: Iterable<number>) => Map.groupBy(ids, (id) => this.#ledger.publicationOf(id)?.name);
    const [lateOn, undecidedOn] = [bySubject(late), bySubject([...open].filter((id) => !late.has(id)))];
    return [...Map.groupBy(limited, ({ publication }) => publication.name)].map(([subject, own]) => {
      const isTimed = own.some(({ publication }) => this.#ways.has(publication.key)) || lateOn.has(subject);
      const sent = own.reduce((sum, record) => sum + record.sent, 0);
      return {
        subject,
        withinMs: own[0]?.publication.withinMs ?? 0,
        late: lateOn.get(subject)?.length ?? 0,
        of: isTimed ? sent - (undecidedOn.get(subject)?.length ?? 0) : 0,
      };
    });
  }
}

function isOverdue({ first, since }: Origin, now: number): boolean {
  return now - since > (first.withinMs ?? Infinity);
}
