import { isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import { parseTransform, transformImage } from '#basics/subject/transform/transform.ts';
import {
  consumerFilters,
  type Design,
  type Placeholder,
  type PlannedConsumer,
  type PlannedStream,
} from '../document.ts';
import { Coverage, extentOf } from '../match/coverage.ts';
import { placeholdersByName } from '../placeholder.ts';
import { toPattern } from '../tokens.ts';

interface Rule {
  src: string;
  dest: string;
}

/**
 * A stream that another stream mirrors or sources. `rules` holds the filters and subject transforms of the copy. If it
 * is empty, all subjects are copied unchanged.
 */
interface Origin {
  name: string;
  rules: Rule[];
  isExternal: boolean;
}

/**
 * A path of streams that a subject's messages take: `stores` starts with the stream that captures them, and each
 * further stream copies the previous one. `storedAs` is their subject in the last stream.
 */
interface Chain<T> {
  stores: T[];
  storedAs: string;
}

/** What each consumer takes, by the placeholders of its design. An edit keeps most of them the same objects. */
const taken = new WeakMap<readonly Placeholder[], WeakMap<PlannedConsumer, Map<string, boolean>>>();

/** Finds the streams that get a subject's messages: directly, after a mapping, or through a mirror or source. */
export class SubjectRoutes<T extends { name: string; config: PlannedStream }> {
  readonly #coverage: Coverage;
  readonly #mappings: Design['mappings'];
  readonly #placeholders: ReadonlyMap<string, Placeholder>;
  readonly #stores: ReadonlyMap<string, T>;
  readonly #copies: ReadonlyMap<string, (Origin & { store: T })[]>;
  readonly #taken: WeakMap<PlannedConsumer, Map<string, boolean>>;

  constructor(design: Design, stores: readonly T[]) {
    this.#taken = taken.get(design.placeholders) ?? new WeakMap();
    taken.set(design.placeholders, this.#taken);
    this.#coverage = new Coverage(design);
    this.#mappings = design.mappings;
    this.#placeholders = placeholdersByName(design.placeholders);
    this.#stores = new Map(stores.map((store) => [store.name, store]));
    const copies = stores.flatMap((store) => originsOf(store.config).map((origin) => ({ ...origin, store })));
    this.#copies = Map.groupBy(
      copies.filter((copy) => !copy.isExternal),
      (copy) => copy.name,
    );
  }

  /** Returns, for each stream that gets the subject's messages, the chain of streams through which they reach it. */
  chainsOf(subject: string): Chain<T>[] {
    const chains = this.#coverage.capturesOf(subject).flatMap(({ stream, by }): Chain<T>[] => {
      const store = this.#stores.get(stream);
      if (!store) return [];
      const mappings = this.passes(subject, by) ? [] : this.#mappings;
      const mapped = renamed(
        subject,
        mappings.map(({ subject: src, to }) => ({ src, dest: to[0]?.subject ?? '' })),
      );
      return [{ stores: [store], storedAs: storedName(store.config, mapped) }];
    });
    const reached = new Set(chains.flatMap((chain) => chain.stores));
    for (const { stores, storedAs } of chains) {
      for (const { store, rules } of this.#copies.get(stores.at(-1)?.name ?? '') ?? []) {
        if (
          reached.has(store) ||
          !this.passes(
            storedAs,
            rules.map((rule) => rule.src),
          )
        )
          continue;
        reached.add(store);
        chains.push({ stores: [...stores, store], storedAs: storedName(store.config, renamed(storedAs, rules)) });
      }
    }
    return chains;
  }

  /** Returns the pairs of planned subjects where a mapping turns `from` into `to`. */
  mappingsBetween<S extends { name: string }>(subjects: readonly S[]): { from: S; to: S }[] {
    const mappings = this.#mappings.filter((mapping) => mapping.to.length > 0);
    return mappings.flatMap(({ subject: src, to: targets }) =>
      subjects
        .filter(({ name }) => isSubset(toPattern(name), src))
        .flatMap((from) => {
          const images = targets.map(({ subject: dest }) => toPattern(renamed(from.name, [{ src, dest }])));
          return subjects.filter((to) => to !== from && this.passes(to.name, images)).map((to) => ({ from, to }));
        }),
    );
  }

  /** Whether a consumer takes any message of a subject, named as its stream stores it. */
  takes(consumer: PlannedConsumer, storedAs: string): boolean {
    const known = this.#taken.get(consumer) ?? new Map<string, boolean>();
    const takes = known.get(storedAs) ?? this.passes(storedAs, consumerFilters(consumer));
    this.#taken.set(consumer, known.set(storedAs, takes));
    return takes;
  }

  /** Whether the filters match any message of the subject. An empty list matches everything. */
  passes(subject: string, filters: readonly string[]): boolean {
    if (filters.length === 0) return true;
    const pattern = toPattern(subject);
    const met = filters.map(toPattern).filter((filter) => subjectsCollide(filter, pattern));
    return met.length > 0 && extentOf(subject, met, this.#placeholders) !== 'none';
  }
}

/** The streams that a stream mirrors or sources. */
export function originsOf({ mirror, sources }: PlannedStream): Origin[] {
  return (
    [mirror, ...(Array.isArray(sources) ? sources : [])] as (Record<string, unknown> | null | undefined)[]
  ).flatMap((origin) => {
    const { name, filter_subject: src, subject_transforms: transforms, external } = origin ?? {};
    const rules = rulesOf([{ src }, ...(Array.isArray(transforms) ? transforms : [])]);
    return typeof name === 'string' ? [{ name, rules, isExternal: external != null }] : [];
  });
}

/** The name under which a stream stores a planned subject or a pattern, after its `subject_transform`. */
export function storedName(stream: PlannedStream, subject: string): string {
  return renamed(subject, rulesOf([stream['subject_transform']]));
}

function rulesOf(given: readonly unknown[]): Rule[] {
  return (given as (Partial<Record<keyof Rule, unknown>> | null | undefined)[]).flatMap((rule) => {
    const [src = '', dest = ''] = [rule?.src, rule?.dest].map((text) => (typeof text === 'string' ? text : ''));
    // The server applies a transform without `src` to all subjects.
    return src === '' && dest === '' ? [] : [{ src: src || '>', dest }];
  });
}

/**
 * Applies the first subject transform in `rules` whose `src` matches the whole planned subject. A token that the
 * transform only moves keeps its text, such as `{region}`. A token that it computes becomes a wildcard.
 */
function renamed(subject: string, rules: readonly Rule[]): string {
  const rule = rules.find(({ src }) => isSubset(toPattern(subject), src));
  const { transform } = rule && rule.dest !== '' ? parseTransform(rule.src, rule.dest) : { transform: null };
  if (!rule || transform === null) return subject;
  const [tokens, from] = [subject.split('.'), rule.src.split('.')];
  const wild = tokens.filter((_, at) => from[at] === '*');
  const moved = rule.dest.split('.').map((token) => {
    const wildcardMatch = /^(?:\{\{\s*wildcard\s*\(\s*(\d+)\s*\)\s*\}\}|\$(\d+))$/i.exec(token);
    if (wildcardMatch) return wild[Number(wildcardMatch[1] ?? wildcardMatch[2]) - 1] ?? null;
    if (token === '>') return tokens.slice(from.length - 1).join('.');
    return /^\{\{\s*partition/i.test(token) ? '*' : token.includes('{{') ? null : token;
  });
  return moved.includes(null) ? transformImage(transform) : moved.join('.');
}
