import { newConsumerConfig } from '#features/config/model/consumer/intents.ts';
import { newStreamConfig } from '#features/config/model/stream/intents.ts';
import { kvStreamConfig, newKvDraft } from '#features/kv/model/kv-config.ts';
import { newObjectBucketDraft, objectStreamConfig } from '#features/object/model/object-bucket.ts';
import {
  consumerName,
  type Design,
  type PlannedConsumer,
  type PlannedStream,
  type PlannedSubject,
} from '../document.ts';
import { withoutDefaults } from '../edit/without-defaults.ts';
import { serviceNames } from '../system/consumer-readers.ts';
import { toPattern } from '../tokens.ts';
import { boxesOf, type SubjectsBox } from './boxes.ts';
import type { Canvas } from './offer.ts';
import { branchOf } from './patterns.ts';

/** Messages per second of a new subject: enough to see a flow in Play. */
export const NEW_RATE = 5;

/** Returns `wanted`, or else the first of `wanted-2`, `wanted-3` and so on that is not taken. */
export function freeName(wanted: string, isTaken: (name: string) => boolean, separator = '-'): string {
  let name = wanted;
  for (let count = 2; isTaken(name); count += 1) name = `${wanted}${separator}${count}`;
  return name;
}

export function freeServiceName(design: Design, wanted: string): string {
  const taken = serviceNames(design);
  return freeName(wanted, (name) => taken.has(name));
}

/**
 * Returns an unused stream name. The name must not be a subject of the design either, because a stream without subjects
 * uses its name as its subject.
 */
export function freeStreamName({ subjects, streams }: Design, wanted: string): string {
  const taken = new Set([
    ...subjects.map(({ subject }) => subject),
    ...streams.flatMap((stream) => [stream.name, ...(stream.subjects ?? [])]),
  ]);
  return freeName(wanted, (name) => taken.has(name), '_');
}

/** Derives a valid consumer name from the name of a service. */
export function consumerNameFor(service: string): string {
  return service.replaceAll(/[^\p{L}\p{N}_-]+/gu, '-').slice(0, 60);
}

export function freeConsumerName({ consumers }: Design, stream: string, wanted: string): string {
  const taken = new Set(consumers.filter((consumer) => consumer.stream === stream).map(consumerName));
  return freeName(wanted, (name) => taken.has(name));
}

/**
 * Creates a subject in the same branch as the box `beside`. If `beside` is `null`, the subject gets a new domain that
 * no stream captures.
 */
export function newSubject(canvas: Canvas, beside: SubjectsBox | null): PlannedSubject {
  const boxes = boxesOf(canvas);
  const isUsed = (word: string): boolean =>
    boxes.get(`domain ${word}`) !== null ||
    [...boxes.stores.colliding(`${word}.>`)].some(({ config }) =>
      config.subjects?.some((own) => own.startsWith(`${word}.`)),
    );
  const [first] = beside?.subjects ?? [];
  const branch = (first && branchOf(first)) ?? freeName('topic', isUsed, '');
  const taken = new Set(canvas.design.subjects.map(({ subject }) => toPattern(subject)));
  return { subject: freeName(`${branch}.event`, (name) => taken.has(toPattern(name))), rate: NEW_RATE };
}

/** Creates a stream with an unused name, no subjects, and the stream wizard's settings for an event log. */
export function newStream(design: Design, wanted: string): PlannedStream {
  const { subjects: _none, ...config } = newStreamConfig('event-log');
  return planned({ ...config, name: freeStreamName(design, wanted) });
}

/** Creates the stream of a key-value bucket or an object store, with an unused name and the wizard's defaults. */
export function newBucket({ streams }: Design, kind: 'bucket' | 'object-store'): PlannedStream {
  const configOf = (bucket: string): PlannedStream =>
    planned(
      kind === 'bucket'
        ? kvStreamConfig(newKvDraft({ bucket }))
        : objectStreamConfig({ ...newObjectBucketDraft(), bucket }),
    );
  const isTaken = (bucket: string): boolean => streams.some(({ name }) => name === configOf(bucket).name);
  return configOf(freeName(kind === 'bucket' ? 'bucket' : 'files', isTaken));
}

/**
 * The consumer that the wizard proposes for workers, but without `max_deliver`. With that limit, messages would be
 * dropped unnoticed unless the design had a stream for dead letters.
 */
export function newConsumer(design: Design, stream: string, wanted: string): PlannedConsumer {
  const { max_deliver: _limit, ...config } = newConsumerConfig('workers');
  return {
    stream,
    ...withoutDefaults('consumer', { ...config, durable_name: freeConsumerName(design, stream, wanted) }),
  };
}

function planned(config: { name: string; metadata?: unknown }): PlannedStream {
  const { metadata: _empty, ...rest } = config;
  return withoutDefaults('stream', rest) as PlannedStream;
}
