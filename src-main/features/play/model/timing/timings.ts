import type { Ledger } from '../ledger/ledger.ts';
import type { LineLedger, Waiting } from '../ledger/line-ledger.ts';
import type { Knobs } from '../status.ts';
import type { PlayTimes, Stage, TimeLimit, Way } from '../times.ts';
import type { Origin } from './origin.ts';
import { SpreadMeter } from './spread-meter.ts';
import { StageMeter } from './stage-meter.ts';

/** A measured load that is this little above a whole number of instances is chance. */
const TOLERANCE = 0.02;

/** One attempt of a reader on a message. */
export interface Attempt {
  line: LineLedger;
  sentAt: number;
  startedAt: number;
  origin: Origin | null;
}

class WayMeter {
  readonly totals = new SpreadMeter();
  readonly waits = new SpreadMeter();
  readonly works = new SpreadMeter();
  readonly waitsAt = new Map<string, number>();
  isChain = false;
  late = 0;
}

/** Measures the times of stages and of whole ways. Like the ledger, it has no clock. */
export class Timings {
  readonly #ledger: Ledger;
  readonly #stages = new Map<LineLedger, StageMeter>();
  /** By the key of the first message's publication, and by the last service. */
  readonly #ways = new Map<string, Map<string, WayMeter>>();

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
      ? { first, since: expectedAt, workMs: 0, longest: null, isAwaited: false }
      : origin;
  }

  /** The origin of the messages that an attempt sends now. */
  originAfter({ line, sentAt, startedAt, origin }: Attempt, now: number): Origin | null {
    if (origin === null) return null;
    const ms = startedAt - sentAt;
    const longest = ms > (origin.longest?.ms ?? -Infinity) ? { row: line.line.key, ms } : origin.longest;
    return {
      first: origin.first,
      since: origin.since,
      workMs: origin.workMs + now - startedAt,
      longest,
      isAwaited: false,
    };
  }

  /**
   * Records the first attempt that has succeeded on a message.
   *
   * @param isLast whether it has sent nothing on to another reader
   */
  worked(attempt: Attempt, service: string, isLast: boolean, now: number): void {
    const { line, sentAt, startedAt } = attempt;
    const stage = this.stageOf(line);
    stage.waits.add(startedAt - sentAt, now);
    stage.works.add(now - startedAt, now);
    const end = isLast && !attempt.origin?.isAwaited ? this.originAfter(attempt, now) : null;
    if (end === null) return;

    const { first, since, workMs, longest } = end;
    const ways = this.#ways.get(first.key) ?? new Map<string, WayMeter>();
    const way = ways.get(service) ?? new WayMeter();
    this.#ways.set(first.key, ways.set(service, way));
    way.totals.add(now - since, now);
    way.waits.add(now - since - workMs, now);
    way.works.add(workMs, now);
    way.isChain ||= attempt.origin?.longest !== null;
    if (longest !== null) way.waitsAt.set(longest.row, (way.waitsAt.get(longest.row) ?? 0) + 1);
    if (now - since > (first.withinMs ?? Infinity)) way.late += 1;
  }

  /** Updates the rates and backlogs. Call it regularly while the publishers run. */
  sample(now: number): void {
    for (const line of this.#readLines) this.stageOf(line).sample(line, now);
  }

  /** @param endedAt when the readers stopped for the final balance; `null` while they run */
  read(knobsOf: (service: string) => Knobs | undefined, endedAt: number | null): Omit<PlayTimes, 'requests'> {
    const isWhole = endedAt !== null;
    const byService = Map.groupBy(this.#readLines, ({ line }) => line.readers[0] ?? '');
    const stages = [...byService].flatMap(([service, lines]) => {
      const instancesNeeded = this.#instancesFor(lines, knobsOf(service));
      return lines.map((tracked): Stage => {
        const { key: row, through, subjects } = tracked.line;
        const { waits, works, trend } = this.stageOf(tracked);
        return {
          row,
          service,
          through,
          subjects,
          waitMs: waits.read(isWhole),
          workMs: works.read(isWhole),
          ...trend,
          instancesNeeded,
        };
      });
    });
    return { stages, ways: this.#readWays(isWhole), limits: this.#readLimits(endedAt) };
  }

  get #readLines(): LineLedger[] {
    return [...this.#ledger.lines.values()].filter(({ isRemoved, line }) => !isRemoved && line.readers.length > 0);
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

  #readWays(isWhole: boolean): Way[] {
    const ways = this.#ledger.publications.records.flatMap(({ publication: { key, name: subject, service: from } }) =>
      [...(this.#ways.get(key) ?? [])].flatMap(([to, { totals, waits, works, waitsAt, isChain }]): Way[] => {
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
    const limited = this.#ledger.publications.records
      .map(({ publication }) => publication)
      .filter(({ withinMs }) => withinMs !== null);
    const overdue = endedAt === null || limited.length === 0 ? null : this.#overdue(endedAt);
    return [...Map.groupBy(limited, ({ name }) => name)].map(([subject, own]) => {
      const ways = own.flatMap(({ key }) => [...(this.#ways.get(key)?.values() ?? [])]);
      const [worst] = ways.toSorted((a, b) => b.late / b.totals.count - a.late / a.totals.count);
      const open = overdue?.get(subject)?.size ?? 0;
      return {
        subject,
        withinMs: own[0]?.withinMs ?? 0,
        late: (worst?.late ?? 0) + open,
        of: (worst?.totals.count ?? 0) + open,
      };
    });
  }

  /** The ids of the messages that still wait beyond a limit, by the subject that has the limit. */
  #overdue(now: number): Map<string, Set<number>> {
    const found = new Map<string, Set<number>>();
    for (const line of this.#readLines) {
      for (const [id, waiting] of line.waiting) {
        const origin = this.originOf(id, waiting);
        if (origin === null || now - origin.since <= (origin.first.withinMs ?? Infinity)) continue;
        found.set(origin.first.name, (found.get(origin.first.name) ?? new Set<number>()).add(id));
      }
    }
    return found;
  }
}
