import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { isSubset } from '#basics/subject/subject.ts';
import { tokensOf, type Token } from '#basics/subject/tokens.ts';
import { parseTransform, transformImage } from '#basics/subject/transform/transform.ts';
import { streamSubjects, type Design, type Placeholder, type PlannedStream } from '../document.ts';
import { placeholderAccepts, placeholdersByName } from '../placeholder.ts';
import { toPattern } from '../tokens.ts';

/** How much of a planned subject a pattern matches, taking the possible values of its placeholders into account. */
export type Extent = 'all' | 'part' | 'none';

export interface Capture {
  stream: string;
  extent: 'all' | 'part';
  /** The stream's subjects that match the planned subject. */
  by: string[];
}

/**
 * If patterns match only some values of a subject's placeholders, the combinations of values are tested one by one, up
 * to this many.
 */
const COMBINATIONS = 256;

/**
 * Finds the streams that store each planned subject. Takes the possible values of placeholders into account:
 * `orders.eu.>` does not match `orders.{region}.made` if `eu` is not a region.
 */
export class Coverage {
  readonly #patterns = new PatternIndex<StreamPattern>();
  readonly #placeholders: ReadonlyMap<string, Placeholder>;
  readonly #known = new Map<string, readonly Capture[]>();
  readonly #ofStream = new Map<PlannedStream, StreamPattern[]>();
  readonly #mappings: Design['mappings'];

  constructor(design: Pick<Design, 'streams' | 'placeholders'> & Partial<Pick<Design, 'mappings'>>) {
    this.#mappings = design.mappings ?? [];
    this.#placeholders = placeholdersByName(design.placeholders);
    this.#take(design.streams);
  }

  /**
   * Replaces the streams, and drops the cached results of `affected`: the planned subjects that a changed stream stores
   * now or stored before.
   */
  update(streams: readonly PlannedStream[], affected: Iterable<string>): void {
    const kept = new Set(streams);
    for (const [stream, patterns] of this.#ofStream) {
      if (kept.has(stream)) continue;
      for (const pattern of patterns) this.#patterns.remove(pattern.pattern, pattern);
      this.#ofStream.delete(stream);
    }
    this.#take(streams);
    for (const subject of affected) this.#known.delete(subject);
  }

  /** Streams that store the planned subject, in the order of the design. */
  capturesOf(subject: string): readonly Capture[] {
    let captures = this.#known.get(subject);
    if (captures === undefined) {
      captures = this.#find(subject);
      this.#known.set(subject, captures);
    }
    return captures;
  }

  /**
   * Whether all messages of the subject are stored: by one stream, or by one stream for each value of a placeholder.
   */
  isStored(subject: string): boolean {
    const captures = this.capturesOf(subject);
    if (captures.length < 2) return captures[0]?.extent === 'all';
    return (
      extentOf(
        subject,
        captures.flatMap((capture) => capture.by),
        this.#placeholders,
      ) === 'all'
    );
  }

  #find(subject: string): Capture[] {
    const byStream = new Map<string, StreamPattern[]>();
    for (const found of this.#patterns.colliding(toPattern(subject))) {
      const list = byStream.get(found.stream);
      if (list === undefined) byStream.set(found.stream, [found]);
      else list.push(found);
    }
    const captures: (Capture & { order: number })[] = [];
    for (const [stream, found] of byStream) {
      const by = found.map((pattern) => pattern.pattern);
      const extent = extentOf(subject, by, this.#placeholders);
      if (extent !== 'none') captures.push({ stream, extent, by, order: found[0]?.order ?? 0 });
    }
    if (captures.length === 0) return this.#findMapped(toPattern(subject));
    if (captures.length > 1) captures.sort((a, b) => a.order - b.order);
    return captures.map(({ stream, extent, by }) => ({ stream, extent, by }));
  }

  /**
   * Finds the stream that stores the subject after a mapping has renamed it, for example by adding a partition number.
   */
  #findMapped(pattern: string): Capture[] {
    const mapping = this.#mappings.find(({ subject }) => isSubset(pattern, subject));
    const [to, ...others] = mapping?.to ?? [];
    if (!mapping || !to || others.length > 0 || (to.weight ?? 100) < 100 || to.cluster !== undefined) return [];
    const { transform } = parseTransform(mapping.subject, to.subject);
    if (transform === null) return [];
    const image = transformImage(transform);
    const found = [...this.#patterns.colliding(image)].find((pattern) => isSubset(image, pattern.pattern));
    return found ? [{ stream: found.stream, extent: 'all', by: [found.pattern] }] : [];
  }

  #take(streams: readonly PlannedStream[]): void {
    for (const [order, stream] of streams.entries()) {
      const known = this.#ofStream.get(stream);
      if (known === undefined) {
        const made = streamSubjects(stream).map((pattern) => ({ stream: stream.name, pattern, order }));
        for (const item of made) this.#patterns.add(item.pattern, item);
        this.#ofStream.set(stream, made);
      } else for (const pattern of known) pattern.order = order;
    }
  }
}

interface StreamPattern {
  stream: string;
  pattern: string;
  order: number;
}

/** Returns whether the patterns together match all, some or none of the messages of a planned subject. */
export function extentOf(
  subject: string,
  patterns: readonly string[],
  placeholders: ReadonlyMap<string, Placeholder>,
): Extent {
  const pattern = toPattern(subject);
  if (patterns.some((candidate) => isSubset(pattern, candidate))) return 'all';
  const tokens = tokensOf(subject);
  const possible = patterns.filter((pattern) => couldTake(tokens, pattern.split('.'), placeholders));
  if (possible.length === 0) return 'none';
  const all = expanded(tokens, possible, placeholders);
  if (all === null) return 'part';
  const taken = all.filter((literal) => possible.some((item) => isSubset(literal, item))).length;
  return taken === 0 ? 'none' : taken === all.length ? 'all' : 'part';
}

function couldTake(
  tokens: readonly Token[],
  wanted: readonly string[],
  placeholders: ReadonlyMap<string, Placeholder>,
): boolean {
  for (let at = 0; ; at += 1) {
    const token = tokens[at];
    const want = wanted[at];
    if (token === undefined && want === undefined) return true;
    if (want === '>' && token !== undefined) return true;
    if (token?.is === 'tail' && want !== undefined) return true;
    if (token === undefined || want === undefined) return false;
    if (want === '*') continue;
    if (token.is === 'literal' && token.text !== want) return false;
    if (token.is === 'placeholder') {
      const placeholder = placeholders.get(token.name);
      if (placeholder !== undefined && !placeholderAccepts(placeholder, want)) return false;
    }
  }
}

/**
 * Expands a planned subject into one subject for each value of its enum placeholders. A placeholder is expanded only if
 * one of the patterns has a literal at its position. Returns `null` if there are too many values, or if they are
 * unknown.
 */
function expanded(
  tokens: readonly Token[],
  patterns: readonly string[],
  placeholders: ReadonlyMap<string, Placeholder>,
): string[] | null {
  const wanted = patterns.map((pattern) => pattern.split('.'));
  let all: string[] = [''];
  for (const [at, token] of tokens.entries()) {
    if (token.is === 'tail') return null;
    const reported = wanted.some((item) => {
      const want = item[at];
      return want !== undefined && want !== '*' && want !== '>';
    });
    let values = [token.is === 'placeholder' ? '*' : token.text];
    if (reported && token.is !== 'literal') {
      const placeholder = token.is === 'placeholder' ? placeholders.get(token.name) : undefined;
      if (placeholder?.type !== 'enum' || placeholder.values === undefined) return null;
      values = [...placeholder.values];
    }
    if (all.length * values.length > COMBINATIONS) return null;
    all = all.flatMap((begin) => values.map((value) => (at === 0 ? value : `${begin}.${value}`)));
  }
  return all;
}
