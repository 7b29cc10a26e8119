import { z } from 'zod';
import type { StreamConfig, StreamSource } from '#basics/nats/stream-config/schema.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import { applyTransform, parseTransform } from '#basics/subject/transform/transform.ts';
import { formatCountOf, formatFew } from '#basics/text/count.ts';

/** The predicted result of republishing dead letters. */
export const RepublishPlan = z.object({
  /**
   * The messages to republish, oldest first. A message that reached `max_deliver` on several consumers is listed once.
   */
  messages: z.array(
    z.object({
      stream: z.string(),
      seq: z.number(),
      /** The sequence of its advisory. */
      advisorySeq: z.number(),
      moreAdvisories: z.array(z.number()),
      /**
       * Whether the old message is deleted after republishing. True only in a work queue, where no other consumer needs
       * that message.
       */
      removeMessage: z.boolean(),
    }),
  ),
  /** The number of advisories that did not fit into this plan and are left for a later one. */
  later: z.number(),
  /** What the user should know before republishing. */
  warnings: z.array(
    z.object({
      code: z.enum(['others', 'missed', 'replaces', 'counts', 'gone', 'untaken', 'unknown']),
      text: z.string(),
    }),
  ),
});
export type RepublishPlan = z.infer<typeof RepublishPlan>;

/** The fields of a consumer that decide whether it gets a message. */
export interface Reader {
  name: string;
  filters: readonly string[];
}

/** A dead letter: a message that one or more consumers no longer deliver. */
export interface Letter {
  stream: string;
  seq: number;
  notices: readonly [Notice, ...Notice[]];
  /** The subject on which the message would be republished; `null` if the stream no longer has the message. */
  subject: string | null;
}
type Notice = { advisorySeq: number; consumer: string };

export interface RepublishFacts {
  letters: readonly Letter[];
  later: number;
  streams: readonly StreamConfig[];
  /** Whether `streams` contains all streams of the account. */
  isComplete: boolean;
  /** The consumers by stream. A stream is missing if it did not report its consumers. */
  readers: ReadonlyMap<string, readonly Reader[]>;
}

/**
 * Plans the republishing of dead letters: which messages can be republished, and which consumers would get or miss
 * them.
 */
export function planRepublish({ letters, later, streams, isComplete, readers }: RepublishFacts): RepublishPlan {
  const [others, missed, replaces, counts, untaken, silent] = [named(), named(), named(), named(), named(), named()];
  const messages: RepublishPlan['messages'] = [];
  for (const { stream, seq, notices, subject } of letters) {
    if (subject === null) continue;
    const destinations = destinationsOf(subject, streams);
    if (destinations.length === 0 && isComplete) {
      untaken.add(subject);
      continue;
    }
    const meant = notices.map(({ consumer }) => `${stream}/${consumer}`);
    const reached = destinations.flatMap(({ config: { name }, subject: stored }) =>
      (readers.get(name) ?? []).filter((reader) => takes(reader, stored)).map((reader) => `${name}/${reader.name}`),
    );
    for (const name of reached) if (!meant.includes(name)) others.add(name);
    for (const { config } of destinations) {
      if (!readers.has(config.name)) silent.add(config.name);
      if (config.allow_msg_counter === true) counts.add(config.name);
      else if ((config.max_msgs_per_subject ?? -1) > 0) replaces.add(config.name);
    }
    const isKnown = isComplete && destinations.every(({ config }) => readers.has(config.name));
    for (const name of meant) if (isKnown && !reached.includes(name)) missed.add(name);
    const [first, ...more] = notices;
    messages.push({
      stream,
      seq,
      advisorySeq: first.advisorySeq,
      moreAdvisories: more.map((notice) => notice.advisorySeq),
      removeMessage: streams.find(({ name }) => name === stream)?.retention === 'workqueue',
    });
  }
  const it = messages.length === 1 ? 'it' : 'them';
  const gone = letters.filter(({ subject }) => subject === null).length;
  const warn = (code: RepublishPlan['warnings'][number]['code'], names: Set<string>, text: (few: string) => string) =>
    names.size === 0 ? [] : [{ code, text: text(formatFew([...names])) }];
  const warnings = [
    ...warn('others', others, (few) => `Other consumers get ${it} again, and may do their work twice: ${few}.`),
    ...warn(
      'missed',
      missed,
      (few) => `${few} would not get what it gave up: it is gone, or its filter does not match.`,
    ),
    ...warn(
      'replaces',
      replaces,
      (few) => `In ${few}, an old message becomes the newest of its subject, and can push out a newer one.`,
    ),
    ...warn('counts', counts, (few) => `In ${few}, the counter adds each increment a second time.`),
    ...warn(
      'untaken',
      untaken,
      (few) => `No stream takes ${few}, so messages on it are left out. Publish them on another subject.`,
    ),
    ...warn('unknown', silent, (few) => `${few} did not tell its consumers, so more may get ${it} again.`),
    ...(isComplete
      ? []
      : [{ code: 'unknown' as const, text: `Not all streams are known, so more consumers may get ${it} again.` }]),
    ...(gone === 0
      ? []
      : [{ code: 'gone' as const, text: `The stream no longer has ${formatCountOf(gone, 'message')}.` }]),
  ];
  return { messages, later, warnings };
}

interface Destination {
  config: StreamConfig;
  /** The subject under which that stream stores the message. */
  subject: string;
}

/**
 * The streams that store a message published on the subject: the stream that captures it, and those that mirror or
 * source that stream.
 */
export function destinationsOf(subject: string, streams: readonly StreamConfig[]): Destination[] {
  const destinations = streams
    .filter(({ subjects }) => subjects?.some((pattern) => subjectMatches(subject, pattern)))
    .map((config) => destinationIn(config, subject));
  // The loop also visits the destinations that it appends, so it finds copies of copies.
  for (const { config: origin, subject: stored } of destinations) {
    for (const config of streams) {
      if (destinations.some((destination) => destination.config === config)) continue;
      const [copied] = [config.mirror ?? [], config.sources ?? []]
        .flat()
        .flatMap((from) => (from.name === origin.name && !from.external ? (copiedAs(from, stored) ?? []) : []));
      if (copied !== undefined) destinations.push(destinationIn(config, copied));
    }
  }
  return destinations;
}

function destinationIn(config: StreamConfig, subject: string): Destination {
  return { config, subject: (config.subject_transform && renamed(config.subject_transform, subject)) ?? subject };
}

/**
 * Returns the subject under which a mirror or source stores a message that has `subject` in the origin stream; `null`
 * if the message is not copied.
 */
export function copiedAs({ filter_subject, subject_transforms }: StreamSource, subject: string): string | null {
  const transforms = subject_transforms?.length ? subject_transforms : [{ src: filter_subject ?? '', dest: '' }];
  return transforms.map((transform) => renamed(transform, subject)).find((item) => item !== null) ?? null;
}

/**
 * Applies a subject transform; `null` if the subject does not match. Without a destination, the subject stays
 * unchanged.
 */
function renamed({ src, dest }: { src?: string | undefined; dest: string }, subject: string): string | null {
  if (!subjectMatches(subject, src || '>')) return null;
  const transform = dest === '' ? null : parseTransform(src || '>', dest).transform;
  return transform === null ? subject : applyTransform(transform, subject);
}

const named = () => new Set<string>();

const takes = ({ filters }: Reader, subject: string): boolean =>
  filters.length === 0 || filters.some((filter) => subjectMatches(subject, filter));
