import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { isSubset, subjectMatches, subjectsCollide } from '#basics/subject/subject.ts';
import { applyTransform, parseTransform, transformImage, type Transform } from '#basics/subject/transform/transform.ts';
import type { PlannedMapping } from '#broker/cluster/access/model/roles.ts';
import { streamSubjects, type PlannedStream } from '../document.ts';
import { originsOf } from './routes.ts';

/** A stream that gets a message. */
export interface Stop {
  stream: string;
  /** The subject of the message in this stream. */
  subject: string;
  /** The stream from which this stream copies the message; `null` if it gets the message from the publisher. */
  origin: string | null;
}

/** What decides which messages a stream gets. */
export interface RoutedStream {
  name: string;
  subjects: string[];
  /** The streams that this stream mirrors or sources. If `rules` is empty, all subjects are copied unchanged. */
  origins: { name: string; rules: { src: string; dest: string }[] }[];
  config: Record<string, unknown>;
}

interface Rule {
  src: string;
  transform: Transform | null;
}

interface Mapping {
  src: string;
  targets: Rule[];
  /**
   * Whether the server picks the destination at random, so that Jetlab must subscribe to learn the resulting subject.
   */
  isRandom: boolean;
  /**
   * Whether the mapping drops some messages. The server does so if the weights add up to less than 100 and the source
   * subject is one of the destinations.
   */
  canDrop: boolean;
}

/** Computes what the server does with one concrete subject: its mapping, and the streams that store and copy it. */
export class MessageRoutes {
  readonly #mappings: Mapping[];
  readonly #streams = new PatternIndex<RoutedStream>();
  readonly #transforms = new Map<string, Rule[]>();
  readonly #republishes = new Map<string, Rule>();
  readonly #copies: Map<string, { origin: string; stream: string; rules: Rule[] }[]>;

  constructor({ mappings, streams }: { mappings: readonly PlannedMapping[]; streams: readonly RoutedStream[] }) {
    this.#mappings = mappings.map(({ subject: src, to }) => ({
      src,
      targets: to.map(({ subject }) => ruleOf({ src, dest: subject })),
      isRandom: to.some(
        ({ subject, weight = 100, cluster }) => weight < 100 || cluster !== undefined || /\{\{\s*random/i.test(subject),
      ),
      canDrop: to.some(({ subject }) => subject === src) && to.reduce((sum, { weight = 100 }) => sum + weight, 0) < 100,
    }));
    for (const stream of streams) {
      for (const subject of stream.subjects) this.#streams.add(subject, stream);
      const [transform, republish] = ['subject_transform', 'republish'].map((field) => {
        const { src, dest = '' } = (stream.config[field] ?? {}) as { src?: string; dest?: string };
        return dest === '' ? null : ruleOf({ src: src || '>', dest });
      });
      if (transform) this.#transforms.set(stream.name, [transform]);
      if (republish) this.#republishes.set(stream.name, republish);
    }
    const copies = streams.flatMap(({ name: stream, origins }) =>
      origins.map(({ name, rules }) => ({ origin: name, stream, rules: rules.map(ruleOf) })),
    );
    this.#copies = Map.groupBy(copies, ({ origin }) => origin);
  }

  /** The subject after the mappings; `null` if the server chooses it at random. */
  mapped(subject: string): string | null {
    const [mapping, other] = this.#mappings.filter(({ src }) => subjectMatches(subject, src));
    if (mapping === undefined) return subject;
    return mapping.isRandom || other !== undefined ? null : renamed(subject, mapping.targets);
  }

  /** Returns the source patterns of the mappings that match a subject. */
  mappingsOf(subject: string): string[] {
    return this.#mappings.flatMap(({ src }) => (subjectMatches(subject, src) ? src : []));
  }

  /** Returns whether the mappings leave a subject unchanged, rename it, or may drop its messages. */
  effectOn(subject: string): 'none' | 'renames' | 'drops' {
    const mappings = this.#mappings.filter(({ src }) => subjectMatches(subject, src));
    return mappings.length === 0 ? 'none' : mappings.some(({ canDrop }) => canDrop) ? 'drops' : 'renames';
  }

  /** Returns the subject on which a stream republishes a stored message; `null` if it does not republish it. */
  republished(stream: string, subject: string): string | null {
    const rule = this.#republishes.get(stream);
    return rule && subjectMatches(subject, rule.src) ? renamed(subject, [rule]) : null;
  }

  /** Whether a stream republishes messages to this pattern. */
  isRepublishedTo(pattern: string): boolean {
    return [...this.#republishes.values()].some(
      ({ transform }) => transform !== null && isSubset(pattern, transformImage(transform)),
    );
  }

  /** The patterns to subscribe to in order to see which subject the server chose when `mapped` returns `null`. */
  get randomResults(): string[] {
    const isUncertain = (mapping: Mapping): boolean =>
      mapping.isRandom || this.#mappings.some((other) => other !== mapping && subjectsCollide(other.src, mapping.src));
    const results = this.#mappings
      .filter(isUncertain)
      .flatMap(({ src, targets }) => [
        src,
        ...targets.flatMap(({ transform }) => (transform ? transformImage(transform) : [])),
      ]);
    return [...new Set(results)];
  }

  /**
   * Returns the stream that stores a subject, followed by the streams that mirror or source its messages. Pass the
   * subject as it is after the mappings.
   */
  stops(subject: string): Stop[] {
    const [stream] = this.#streams.colliding(subject);
    if (stream === undefined) return [];
    const stops: Stop[] = [{ stream: stream.name, subject: this.#storedAs(stream.name, subject), origin: null }];
    for (const stop of stops) {
      for (const { stream: copy, rules } of this.#copies.get(stop.stream) ?? []) {
        const passes = rules.length === 0 || rules.some(({ src }) => subjectMatches(stop.subject, src));
        if (!passes || stops.some((other) => other.stream === copy)) continue;
        stops.push({ stream: copy, subject: this.#storedAs(copy, renamed(stop.subject, rules)), origin: stop.stream });
      }
    }
    return stops;
  }

  #storedAs(stream: string, subject: string): string {
    return renamed(subject, this.#transforms.get(stream) ?? []);
  }
}

function ruleOf({ src, dest }: { src: string; dest: string }): Rule {
  return { src, transform: dest === '' ? null : parseTransform(src, dest).transform };
}

function renamed(subject: string, rules: readonly Rule[]): string {
  const transform = rules.find(({ src }) => subjectMatches(subject, src))?.transform;
  return (transform && applyTransform(transform, subject)) ?? subject;
}

/** The parts of a planned stream that decide which messages it gets, and under which subjects. */
export function routedStream(config: PlannedStream): RoutedStream {
  const origins = originsOf(config).filter(({ isExternal }) => !isExternal);
  return { name: config.name, subjects: [...streamSubjects(config)], origins, config };
}
