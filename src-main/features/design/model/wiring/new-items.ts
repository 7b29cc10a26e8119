import { newConsumerConfig } from '#features/config/model/consumer/intents.ts';
import { newStreamConfig } from '#features/config/model/stream/intents.ts';
import { consumerName, type Design, type PlannedConsumer, type PlannedStream } from '../document.ts';
import { withoutDefaults } from '../edit/without-defaults.ts';

/** Messages per second of a new subject: enough to see a flow in Play. */
export const NEW_RATE = 5;

/** Returns `wanted`, or else the first of `wanted-2`, `wanted-3` and so on that is not taken. */
export function freeName(wanted: string, isTaken: (name: string) => boolean, separator = '-'): string {
  let name = wanted;
  for (let count = 2; isTaken(name); count += 1) name = `${wanted}${separator}${count}`;
  return name;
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

/** Creates a stream with an unused name, no subjects, and the stream wizard's settings for an event log. */
export function newStream(design: Design, wanted: string): PlannedStream {
  const { subjects: _none, ...config } = newStreamConfig('event-log');
  return planned({ ...config, name: freeStreamName(design, wanted) });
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

export function planned(config: { name: string; metadata?: unknown }): PlannedStream {
  const { metadata: _empty, ...rest } = config;
  return withoutDefaults('stream', rest) as PlannedStream;
}
