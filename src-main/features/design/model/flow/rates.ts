import dagre from '@dagrejs/dagre';
import { subjectMatches } from '#basics/subject/subject.ts';
import { consumerFilters, type Design, type PlannedService, type PlannedSubject } from '../document.ts';
import { extentOf } from '../match/coverage.ts';
import { placeholdersByName, sampleSubject } from '../placeholder.ts';
import { consumerPath } from '../system/consumer-readers.ts';
import { handlersOf, instanceTokens, queueOf, Ways, type Handler, type Way } from './handlers.ts';

/** How many messages are tried to estimate the share of a subject that a filter takes. */
const SAMPLES = 120;
/** Rounding must not decide whether a loop ends. */
const ROUNDING = 1e-9;

/** One message of `from` causes `gain` messages of `to`. Both are planned subjects or streams of buckets. */
interface Effect {
  from: string;
  to: string;
  gain: number;
  /** `null` for a mapping. */
  service: string | null;
}

/** A cycle of handlers in which each message causes at least one more. */
export interface EndlessLoop {
  /** Its subjects and buckets, in the order in which they cause each other. */
  through: string[];
  services: string[];
}

export interface Rates {
  /** The messages a second that handlers cause, by subject or bucket. Absent if no rate upstream is known. */
  caused: Map<string, number>;
  loops: EndlessLoop[];
}

/** Follows the planned rates through the handlers. What an endless loop causes has no rate. */
export function ratesOf(design: Design): Rates {
  const effects = effectsOf(design, { countsRepeats: true });
  const byOrigin = Map.groupBy(effects, ({ from }) => from);

  const totals = ownRates(design);
  const caused = new Map<string, number>();
  const loops: EndlessLoop[] = [];
  for (const members of cyclesOf(effects).toReversed()) {
    const own = members.flatMap((name) => byOrigin.get(name) ?? []);
    const inner = own.filter(({ to }) => members.includes(to));
    const solved = solve(members, inner, totals);
    if (solved === null)
      loops.push({
        through: members.toReversed(),
        services: [...new Set(inner.flatMap(({ service }) => service ?? []))],
      });
    if (!members.some((name) => totals.has(name))) continue;
    for (const { from, to, gain, service } of own) {
      const rate = (solved?.[members.indexOf(from)] ?? Infinity) * gain;
      totals.set(to, (totals.get(to) ?? 0) + rate);
      if (service !== null) caused.set(to, (caused.get(to) ?? 0) + rate);
    }
  }
  return { caused: new Map([...caused].filter(([, rate]) => Number.isFinite(rate))), loops };
}

/**
 * What one message causes through all handlers, by subject or bucket; `Infinity` for an endless loop. Repeats after a
 * failure do not count.
 *
 * @param weightOf what a caused message counts: 1, or its bytes
 */
export function fanOutOf(design: Design, weightOf: (name: string) => number): Map<string, number> {
  const effects = effectsOf(design, { countsRepeats: false });
  const byOrigin = Map.groupBy(effects, ({ from }) => from);
  const totals = new Map<string, number>();
  for (const members of cyclesOf(effects)) {
    const own = members.flatMap((name) => byOrigin.get(name) ?? []);
    const direct = new Map<string, number>();
    for (const { from, to, gain, service } of own) {
      const caused = (service === null ? 0 : weightOf(to)) + (totals.get(to) ?? 0);
      direct.set(from, (direct.get(from) ?? 0) + gain * caused);
    }
    const backwards = own
      .filter(({ to }) => members.includes(to))
      .map((one) => ({ ...one, from: one.to, to: one.from }));
    const solved = [...direct.values()].every(Number.isFinite) ? solve(members, backwards, direct) : null;
    for (const [at, name] of members.entries()) totals.set(name, solved?.[at] ?? Infinity);
  }
  return totals;
}

/** The subjects and buckets, grouped by the cycles that they are in. Effects come before their causes. */
function cyclesOf(effects: readonly Effect[]): string[][] {
  const graph = new dagre.graphlib.Graph();
  for (const { from, to } of effects) graph.setEdge(from, to);
  return dagre.graphlib.alg.tarjan(graph);
}

/** The publishers of a subject that send it by themselves, and not because they handled something. */
export function ownPublishers({ subject, publishers = [] }: PlannedSubject, handlers: readonly Handler[]): string[] {
  const isCaused = (name: string): boolean =>
    handlers.some(({ service, outputs }) => service === name && outputs.some(({ target }) => target === subject));
  return [...new Set(publishers)].filter((name) => !isCaused(name));
}

/** The written rates. That of a subject which only handlers publish does not count. */
function ownRates(design: Design): Map<string, number> {
  const handlers = handlersOf(design);
  const caused = new Set(handlers.flatMap(({ outputs }) => outputs.map(({ target }) => target)));
  return new Map(
    design.subjects.flatMap((planned) => {
      const isOwn = !caused.has(planned.subject) || ownPublishers(planned, handlers).length > 0;
      return isOwn && planned.rate !== undefined ? [[planned.subject, planned.rate]] : [];
    }),
  );
}

function effectsOf(design: Design, { countsRepeats }: { countsRepeats: boolean }): Effect[] {
  const ways = new Ways(design);
  const subjects = new Map(design.subjects.map((planned) => [planned.subject, planned]));
  const mappings = ways.mappingsBetween(design.subjects);
  const mapped = mappings.map(({ from, to }): Effect => {
    return { from, to, gain: 1 / mappings.filter((other) => other.from === from).length, service: null };
  });

  const handled = handlersOf(design).flatMap((handler) => {
    const { service, outputs, failShare } = handler;
    const declared = design.services?.find(({ name }) => name === service) ?? { name: service };
    const effects = (from: string, copies: number, maxDeliver: number): Effect[] => {
      const succeeds = 1 - (failShare === 1 ? 1 : failShare ** maxDeliver);
      const attempts = failShare === 1 ? maxDeliver : succeeds / (1 - failShare);
      // A failing attempt has sent its requests, but publishes nothing.
      return outputs.map(({ verb, target: to, perInput }) => ({
        from,
        to,
        service,
        gain: copies * perInput * (verb !== 'requests' ? succeeds : countsRepeats ? attempts : 1),
      }));
    };
    if (handler.kind === 'bucket') return effects(handler.input, 1, Infinity);
    return handler.subjects
      .filter((name) => !mappings.some(({ from, to }) => from === name && handler.subjects.includes(to)))
      .flatMap((name) =>
        ways
          .of(service, name)
          .flatMap((way) =>
            effects(
              name,
              copiesOf(declared, subjects.get(name) ?? { subject: name }, way) * shareOn(design, way),
              deliveriesOn(way),
            ),
          ),
      );
  });
  return [...mapped, ...handled].filter(({ gain }) => gain > 0);
}

/** How many instances of a service get each message. */
function copiesOf(service: PlannedService, subject: PlannedSubject, { consumer }: Way): number {
  const isShared =
    consumer === null
      ? queueOf(subject, service.name) !== null
      : !service.per_instance?.includes(consumerPath(consumer));
  return isShared || instanceTokens(service, subject.subject).length > 0 ? 1 : (service.instances ?? 1);
}

/** The share of a subject's messages that the filters of a consumer take. */
function shareOn({ placeholders: all }: Design, { consumer, arrivesAs }: Way): number {
  const filters = consumer === null ? [] : consumerFilters(consumer);
  const placeholders = placeholdersByName(all);
  if (filters.length === 0 || extentOf(arrivesAs, filters, placeholders) !== 'part') return 1;
  const samples = Array.from({ length: SAMPLES }, (_, seed) => sampleSubject(arrivesAs, placeholders, seed));
  return samples.filter((sample) => filters.some((filter) => subjectMatches(sample, filter))).length / SAMPLES;
}

/** How often a message is delivered at most. */
function deliveriesOn({ consumer }: Way): number {
  if (consumer === null || consumer['ack_policy'] === 'none') return 1;
  const max = consumer['max_deliver'];
  return typeof max === 'number' && max > 0 ? max : Infinity;
}

/**
 * Solves rate = inflow + what the members cause of each other, by Gaussian elimination. Returns `null` if the cycle
 * feeds itself without end, which shows as a pivot that is not positive.
 */
function solve(
  members: readonly string[],
  effects: readonly Effect[],
  inflow: ReadonlyMap<string, number>,
): number[] | null {
  const rows = members.map((to) => [
    ...members.map(
      (from) =>
        Number(from === to) -
        effects.reduce((sum, effect) => sum + (effect.from === from && effect.to === to ? effect.gain : 0), 0),
    ),
    inflow.get(to) ?? 0,
  ]);
  for (const [at, row] of rows.entries()) {
    const pivot = row[at] ?? 0;
    if (!(pivot > ROUNDING)) return null;
    for (const other of rows) {
      const factor = (other[at] ?? 0) / pivot;
      if (other === row || factor === 0) continue;
      for (const [column, value] of row.entries()) other[column] = (other[column] ?? 0) - factor * value;
    }
  }
  return rows.map((row, at) => (row.at(-1) ?? 0) / (row[at] ?? 1));
}
