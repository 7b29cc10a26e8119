import type { StreamConfig, StreamSource } from '#basics/nats/stream-config/schema.ts';
import { storedSubjects } from '#basics/subject/stored-subjects.ts';
import { subjectsCollide } from '#basics/subject/subject.ts';
import { imagesOf, type AccountMapping } from '#basics/subject/transform/mapping.ts';

/** The streams and mappings that forward messages. */
export interface Routes {
  streams: readonly StreamConfig[];
  mappings: readonly AccountMapping[];
}

/**
 * A point at which messages enter the account: a subject that they are published on. If `stream` is set, they go
 * directly into that stream. The subject can have wildcards.
 */
export interface Entry {
  subject: string;
  stream?: string;
}

/** How one stream can store a message: under which subjects, and how many times. */
export interface Arrival {
  subjects: string[];
  /** The maximum number of times that the stream stores the message; `Infinity` in a loop. */
  times: number;
}

/** If a message reaches a stream this many times on the same subject, it is assumed to be in a loop. */
const MAX_VISITS = 8;

/** The streams that a message can reach through mappings, subject transforms, republishing, sources and mirrors. */
export function arrivalsOf(entries: readonly Entry[], { streams, mappings }: Routes): Map<string, Arrival> {
  const visits = new Map<string, Map<string, number>>();

  function publish(subject: string): void {
    const mapped = mappings.filter((mapping) => subjectsCollide(mapping.subject, subject)).flatMap(imagesOf);
    for (const item of new Set([subject, ...mapped]))
      for (const stream of streams) if (stream.subjects?.some((own) => subjectsCollide(own, item))) take(stream, item);
  }

  function take(stream: StreamConfig, taken: string): void {
    const seen = visits.get(stream.name) ?? new Map<string, number>();
    visits.set(stream.name, seen);
    const stored = storedSubjects({ subjects: [taken], subject_transform: stream.subject_transform }, new Map());
    for (const subject of stored ?? []) {
      const times = (seen.get(subject) ?? 0) + 1;
      if (times > MAX_VISITS) continue;
      seen.set(subject, times);
      for (const item of republished(stream, subject)) publish(item);
      for (const copy of streams)
        for (const origin of originsOf(copy).filter(({ name }) => name === stream.name))
          for (const item of copied(origin, subject)) take(copy, item);
    }
  }

  for (const { subject, stream: name } of entries) {
    const stream = streams.find((stream) => stream.name === name);
    if (stream === undefined) publish(subject);
    else take(stream, subject);
  }
  return new Map(
    [...visits].map(([name, seen]) => {
      const times = [...seen.values()].reduce((sum, item) => sum + (item === MAX_VISITS ? Infinity : item), 0);
      return [name, { subjects: [...seen.keys()], times }];
    }),
  );
}

/**
 * Returns the new ways for messages to enter a stream after a change, such as added subjects and sources. `before` is
 * `undefined` for a new stream.
 */
export function addedEntries(before: StreamConfig | undefined, after: StreamConfig): Entry[] {
  const differs = (a: unknown, b: unknown) => JSON.stringify(a ?? null) !== JSON.stringify(b ?? null);
  const old = differs(before?.subject_transform, after.subject_transform) ? undefined : before;
  const oldOrigins = old ? originsOf(old) : [];
  // A new stream without subjects and origins listens on its name.
  const subjects = after.subjects ?? (originsOf(after).length === 0 ? [after.name] : []);
  const taken = [
    ...subjects.filter((subject) => !old?.subjects?.includes(subject)),
    ...originsOf(after)
      .filter((origin) => oldOrigins.every((candidate) => differs(candidate, origin)))
      .flatMap((origin) => copied(origin, '>')),
  ];
  const sent = differs(before?.republish, after.republish) ? republished(after, '>') : [];
  return [...taken.map((subject) => ({ subject, stream: after.name })), ...sent.map((subject) => ({ subject }))];
}

/**
 * The mirror and the sources of a stream.
 *
 * @public for optional features
 */
export function originsOf({ mirror, sources }: StreamConfig): StreamSource[] {
  return [mirror ?? [], sources ?? []].flat();
}

function copied({ external: _, ...origin }: StreamSource, subject: string): string[] {
  return storedSubjects({ sources: [origin] }, new Map([[origin.name, { subjects: [subject] }]])) ?? [];
}

/**
 * Returns the subjects on which a stream republishes a message. Republishing filters and renames like the transform of
 * a source.
 */
function republished({ name, republish }: StreamConfig, subject: string): string[] {
  if (!republish) return [];
  return copied({ name, subject_transforms: [{ src: republish.src ?? '>', dest: republish.dest }] }, subject);
}
