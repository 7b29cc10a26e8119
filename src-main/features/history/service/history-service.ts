import { forEachInTurns } from '#basics/node/wait/turns.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { history as historyPart } from '../contract.ts';
import { parseAssetId } from '../model/asset.ts';
import type { Change, SeenChange } from '../model/change.ts';
import { describeBreak, describeEvents, describeSeen } from '../model/describe-changes.ts';
import { historyError } from '../model/errors.ts';
import { FIGURES, UNKNOWN_VALUES, valuesOf, type Values } from '../model/figures.ts';
import { rateBreaks } from '../model/rate-breaks.ts';
import { POLL_MS, Resolution, RESOLUTIONS, type Kept } from '../model/resolution.ts';
import { inSteps, stretchesOf, type Span, type Stretch } from '../model/stretches.ts';
import { configChanges } from './config-changes.ts';
import type { HistoryStore, KeptAsset } from './history-store.ts';
import { sampleLab, type SampleSource, type Seen } from './sample-lab.ts';

/** Collected data is written to the store every `WRITE_EVERY` ticks. Old data is deleted every `PRUNE_EVERY` ticks. */
const WRITE_EVERY = 12;
const PRUNE_EVERY = 120;
/**
 * If more assets than this change between two samples, Jetlab samples less often. For example, with twice as many
 * changing assets it samples every 10 s instead of every 5 s. This limits the size of the history and the time spent on
 * it.
 */
export const MAX_CHANGING = 200;
/**
 * The longest pause between two ticks that still counts as continuous sampling. After a longer one, the computer slept
 * or the host was stuck, and nothing is known about that time.
 */
const LONGEST_PAUSE_MS = 3 * POLL_MS;
/**
 * The maximum age of the server responses that a sample is built from. They can be this old because the servers of a
 * large cluster are polled less often.
 */
const ANSWERS_WITHIN_MS = 60_000;
/** The number of equal intervals into which a period is divided when searching for a sudden change of a rate. */
const BREAK_STEPS = 720;
/** The maximum number of changes in one response. */
const MAX_CHANGES = 500;
const MAX_EVENTS = 20_000;

interface HistoryOptions {
  lab: SampleSource;
  store: HistoryStore;
  events(range: Span & { limit: number }): Iterable<TimelineEvent>;
  /** Called when the store fails, for example on a full disk. The history then has a gap; nothing else is affected. */
  onTrouble(error: unknown): void;
  now?: () => number;
}

/** A part of a time range that is read in one resolution, with the periods in which samples were taken. */
type Part = Span & { resolution: number; looked: Span[] };
type Known = Seen & { thing: string; values: Values };

/**
 * Records the figures of nodes, streams and consumers over time, and their changes. It takes a sample every 5 s, and
 * writes the collected values and changes to SQLite once a minute. It uses only the responses that the lab polls
 * anyway, and sends no requests of its own.
 */
export class HistoryService implements Disposable {
  readonly served: Served<typeof historyPart>;
  readonly #options: HistoryOptions;
  readonly #now: () => number;
  readonly #timer: NodeJS.Timeout;
  readonly #resolution = new Resolution((kept) => this.#keep(kept));
  readonly #known = new Map<string, Known>();
  /** All existing and deleted assets, as the store has them. */
  readonly #assets: Map<string, KeptAsset>;
  #waiting: { kept: Kept[]; things: KeptAsset[]; changes: SeenChange[] } = { kept: [], things: [], changes: [] };
  /** The time of the last sample; `null` while sampling is interrupted. */
  #sampledAt: number | null = null;
  /** The time of the last sample ever taken, even before an interruption or by an earlier host process. */
  #lastSampleAt: number;
  /** The time of the last sample that covered all existing assets. */
  #wholeAt: number;
  #tickedAt = 0;
  #ticks = 0;
  #changing: [number, number] = [0, 0];
  /**
   * Whether every node has responded since the lab started. Until then, a missing stream does not count as deleted,
   * because it may be on a node that starts late.
   */
  #isWhole = false;

  constructor(options: HistoryOptions) {
    this.#options = options;
    this.#now = options.now ?? Date.now;
    this.#assets = new Map(options.store.assets().map((item) => [item.thing, item]));
    const ends = RESOLUTIONS.flatMap(
      (_, i) => options.store.polledSpans(i, { from: 0, to: Infinity }).at(-1)?.to ?? [],
    );
    this.#lastSampleAt = ends.length === 0 ? this.#now() : Math.max(...ends);
    this.#wholeAt = this.#lastSampleAt;
    this.#timer = setInterval(() => {
      try {
        this.tick();
      } catch (error) {
        options.onTrouble(error);
      }
    }, POLL_MS);
    this.served = serve(historyPart, {
      'history.things': () => {
        this.write();
        return [...this.#assets.values()].map(({ thing, goneAt }) => ({ thing, goneAt }));
      },
      'history.series': (input) => this.#series(input),
      'history.changes': (range) => this.#changes(range),
    });
  }

  /** Takes a sample, writes to the store and deletes old samples, whichever is due. Call it every 5 seconds. */
  tick(): void {
    const now = this.#now();
    if (now - this.#tickedAt > LONGEST_PAUSE_MS) this.#pause();
    this.#tickedAt = now;
    this.#ticks += 1;
    // Sample less often if many assets change. Use the lowest recent count of changing assets, so that a single burst,
    // such as the first sample of many streams, does not slow the sampling.
    const pace = Math.ceil(Math.min(...this.#changing) / MAX_CHANGING);
    if (this.#ticks % Math.max(1, pace) === 0) this.#poll(now);
    if (this.#ticks % WRITE_EVERY === 0) this.write();
    if (this.#ticks % PRUNE_EVERY === 0) this.#options.store.prune(now);
  }

  /** Writes the data collected since the last write. */
  write(): void {
    const batch = this.#waiting;
    this.#waiting = { kept: [], things: [], changes: [] };
    if (batch.kept.length + batch.things.length + batch.changes.length > 0) this.#options.store.write(batch);
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
    this.#pause();
    this.write();
  }

  #poll(now: number): void {
    const { lab } = this.#options;
    if (lab.status.intent !== 'running') {
      this.#isWhole = false;
      return this.#pause();
    }
    const seen = sampleLab(lab, now);
    const isReady = lab.status.nodes.every((node) => lab.status.state(node).at === 'ready');
    this.#isWhole ||= isReady && lab.watch.answers.every(({ jsz }) => jsz !== null);
    const values = new Map<string, Values>();
    for (const [assetId, one] of seen) {
      const known = this.#learn(assetId, one, now);
      if (known !== null) values.set(assetId, known.values);
    }
    if (this.#isWhole) this.#missing(seen, now);
    if (this.#sampledAt !== null) this.#resolution.add(values, { from: this.#sampledAt, to: now });
    this.#sampledAt = now;
    this.#lastSampleAt = now;
    if (this.#isWhole) this.#wholeAt = now;
  }

  #pause(): void {
    if (this.#sampledAt !== null) this.#resolution.end(this.#sampledAt);
    this.#sampledAt = null;
    for (const known of this.#known.values()) known.reported = null;
  }

  #keep(kept: Kept): void {
    this.#waiting.kept.push(kept);
    if (kept.resolution === 0) this.#changing = [this.#changing[1], kept.values.length];
  }

  /**
   * Records how an asset has changed since the last sample, and returns its new state. Returns `null` if the asset has
   * not been reported yet.
   */
  #learn(assetId: string, seen: Seen, now: number): Known | null {
    const kind = parseAssetId(assetId)?.kind ?? 'stream';
    const known = this.#known.get(assetId);
    const { reported, about } = seen;
    if (reported === null) {
      if (known === undefined) return null;
      known.values = UNKNOWN_VALUES;
      known.reported = null;
      return known;
    }
    this.#meet(assetId, kind === 'node', about, now);
    const isSame = known?.about === about;
    if (kind !== 'node' && isSame && known.config !== null && seen.config !== null) {
      for (const change of configChanges(kind, known.config, seen.config)) {
        this.#note({ what: 'config', thing: assetId, at: now, after: this.#lastSampleAt, ...change });
      }
    }
    // If the server has sent no new report since the last sample, keep the last rates.
    const isNews = known === undefined || known.reported === null || known.reported.at !== reported.at;
    const next = {
      ...seen,
      thing: assetId,
      values: isNews ? valuesOf(kind, known?.reported ?? null, reported) : known.values,
    };
    this.#known.set(assetId, next);
    return next;
  }

  /** Records that an asset is new or was recreated, or that a node's server version has changed. */
  #meet(assetId: string, isNode: boolean, about: string, now: number): void {
    const kept = this.#assets.get(assetId);
    if (kept?.goneAt === null && kept.about === about) return;
    const next = { thing: assetId, about, goneAt: null };
    this.#assets.set(assetId, next);
    this.#waiting.things.push(next);
    const nothing = { thing: assetId, field: null, from: null, to: null };
    if (isNode) {
      if (kept === undefined || kept.about === about) return;
      this.#note({ ...nothing, what: 'version', at: now, after: this.#lastSampleAt, from: kept.about, to: about });
      return;
    }
    const created = Date.parse(about);
    if (kept?.goneAt === null) this.#note({ ...nothing, what: 'deleted', at: created, after: this.#lastSampleAt });
    // Record a creation only if the asset was created since the last sample. An older asset is merely new to this
    // history. The margin is needed because that sample was built from server responses that can be older than the
    // sample.
    if (created >= this.#lastSampleAt - ANSWERS_WITHIN_MS)
      this.#note({ ...nothing, what: 'created', at: created, after: null });
  }

  #missing(seen: ReadonlyMap<string, Seen>, now: number): void {
    for (const kept of this.#assets.values()) {
      if (kept.goneAt !== null || seen.has(kept.thing)) continue;
      const gone = { ...kept, goneAt: now };
      this.#assets.set(kept.thing, gone);
      this.#known.delete(kept.thing);
      this.#waiting.things.push(gone);
      const { thing } = kept;
      this.#note({ what: 'deleted', thing, at: now, after: this.#wholeAt, field: null, from: null, to: null });
    }
  }

  #note(change: SeenChange): void {
    this.#waiting.changes.push(change);
  }

  #series({ thing, from, to, steps }: Span & { thing: string; steps: number }) {
    this.write();
    const kind = parseAssetId(thing)?.kind;
    if (kind === undefined || !this.#assets.has(thing)) throw historyError('history-unknown', { thing });
    const stepMs = Math.max(POLL_MS, Math.ceil((to - from) / steps));
    const count = Math.max(1, Math.ceil((to - from) / stepMs));
    const values = inSteps(kind, this.#stretches(thing, this.#parts({ from, to })), { from, stepMs, count });
    return { from, stepMs, figures: FIGURES[kind].map((_, i) => values.map((value) => value?.[i] ?? null)) };
  }

  #stretches(assetId: string, parts: readonly Part[]): Stretch[] {
    return parts.flatMap((part) =>
      stretchesOf(this.#options.store.values(assetId, part.resolution, part), part.looked, part),
    );
  }

  /** Splits a time range into parts, oldest first. Each part uses the finest resolution that is still stored for it. */
  #parts({ from, to }: Span): Part[] {
    const now = this.#now();
    return RESOLUTIONS.map(({ keptMs }, resolution) => {
      const part = {
        from: Math.max(from, now - keptMs),
        to: Math.min(to, now - (RESOLUTIONS[resolution - 1]?.keptMs ?? -Infinity)),
      };
      return {
        ...part,
        resolution,
        looked: part.from < part.to ? this.#options.store.polledSpans(resolution, part) : [],
      };
    })
      .filter((part) => part.looked.length > 0)
      .toReversed();
  }

  async #changes({ things, ...range }: Span & { things?: string[] | undefined }) {
    this.write();
    const events: TimelineEvent[] = [];
    await forEachInTurns(this.#options.events({ ...range, limit: MAX_EVENTS }), (event) => events.push(event));
    const parts = this.#parts(range);
    const found: Change[] = [];
    await forEachInTurns(this.#options.store.changes(range), (seen) => found.push(describeSeen(seen, events)));
    found.push(...describeEvents(events.filter((event) => event.at >= range.from)));
    await forEachInTurns(things?.filter((id) => this.#assets.has(id)) ?? this.#assets.keys(), (assetId) =>
      found.push(...this.#breaks(assetId, range, parts)),
    );
    const changes = found
      // Reverse first, so that among changes with the same time the one found last comes first.
      .toReversed()
      .toSorted((a, b) => b.at - a.at);
    const sampled = parts.flatMap((part) =>
      part.looked.map((span) => ({ from: Math.max(span.from, part.from), to: Math.min(span.to, part.to) })),
    );
    return { ...range, looked: sampled, changes: changes.slice(0, MAX_CHANGES), total: changes.length };
  }

  #breaks(assetId: string, range: Span, parts: readonly Part[]): Change[] {
    const kind = parseAssetId(assetId)?.kind ?? 'node';
    if (kind === 'node') return [];
    const stretches = this.#stretches(assetId, parts);
    if (stretches.length < 2) return [];
    const stepMs = Math.max(POLL_MS, Math.ceil((range.to - range.from) / BREAK_STEPS));
    const count = Math.ceil((range.to - range.from) / stepMs);
    const rates = inSteps(kind, stretches, { from: range.from, stepMs, count }).map((values) => values?.[0] ?? null);
    return rateBreaks(rates).map((found) => {
      const last = rates.findLastIndex((rate, i) => rate !== null && i < found.index);
      const at = range.from + found.index * stepMs;
      return describeBreak(assetId, found, {
        at,
        after: last === found.index - 1 ? null : range.from + (last + 1) * stepMs,
      });
    });
  }
}
