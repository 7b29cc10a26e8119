import { consumerName, streamSubjects, type Design, type PlannedConsumer, type PlannedStream } from '../document.ts';
import { consumerErrors, streamErrors } from '../lint/config-rules.ts';
import { newError, type Refused } from './make-offer.ts';

/** Replaces the stream of this name, or adds it. */
export function withStream(design: Design, stream: PlannedStream): Design {
  const at = design.streams.findIndex(({ name }) => name === stream.name);
  return { ...design, streams: at < 0 ? [...design.streams, stream] : design.streams.with(at, stream) };
}

/** Replaces the consumer of this name, or adds it. */
export function withConsumer(design: Design, consumer: PlannedConsumer): Design {
  const at = design.consumers.findIndex((other) => isSameConsumer(other, consumer));
  return { ...design, consumers: at < 0 ? [...design.consumers, consumer] : design.consumers.with(at, consumer) };
}

/**
 * Returns why the server would refuse this new or changed stream, or one of the stream's consumers after the change.
 * Returns `null` if the server would accept the stream and its consumers.
 */
export function checkStream({ streams, consumers }: Design, stream: PlannedStream): Refused | null {
  const before = streams.find(({ name }) => name === stream.name);
  const others = streams.filter((other) => other !== before);
  const pushing = consumers.filter((consumer) => isPushConsumerOf(consumer, stream));
  const errorsOf = (config: PlannedStream) => [
    ...streamErrors(config, others),
    ...pushing.flatMap((consumer) => consumerErrors(consumer, config, [])),
  ];
  return newError(errorsOf(withNewSubjectsFirst(stream, before)), () => (before ? errorsOf(before) : []));
}

/** The check names only the first overlap with each other stream, so an old overlap would hide a new one. */
function withNewSubjectsFirst(stream: PlannedStream, before: PlannedStream | undefined): PlannedStream {
  if (before === undefined || stream.subjects === undefined) return stream;
  const old = new Set(before.subjects);
  return { ...stream, subjects: stream.subjects.toSorted((a, b) => Number(old.has(a)) - Number(old.has(b))) };
}

/**
 * Whether the consumer is a push consumer of this stream. The server refuses a push consumer if its own stream stores
 * its deliver subject.
 */
export function isPushConsumerOf(consumer: PlannedConsumer, { name }: PlannedStream): boolean {
  return consumer.stream === name && Boolean(consumer['deliver_subject']);
}

/** Why the server would refuse this new or changed consumer in the design; `null` if it would accept it. */
export function checkConsumer({ streams, consumers }: Design, consumer: PlannedConsumer): Refused | null {
  const stream = streams.find(({ name }) => name === consumer.stream);
  if (!stream) return null;
  const before = consumers.find((other) => isSameConsumer(other, consumer));
  const others = consumers.filter((other) => other !== before && other.stream === stream.name);
  return newError(consumerErrors(consumer, stream, others), () =>
    before ? consumerErrors(before, stream, others) : [],
  );
}

/**
 * A faster `checkConsumer` for a new consumer with default settings, or for one that has only gained filters. Only a
 * work queue or a stream with `max_consumers` can refuse such a consumer, so other streams are skipped: the full check
 * is too slow to run for every box during a drag.
 */
export function checkFilters(design: Design, consumer: PlannedConsumer): Refused | null {
  const stream = design.streams.find(({ name }) => name === consumer.stream);
  const hasRules = stream?.['retention'] === 'workqueue' || Number(stream?.['max_consumers']) > 0;
  return hasRules ? checkConsumer(design, consumer) : null;
}

/**
 * Returns the subjects that the user chose for a stream. If a stream has no subjects, the server uses the stream's name
 * as its subject. That subject counts as chosen only if the design plans it.
 */
export function chosenSubjects({ subjects }: Design, stream: PlannedStream): readonly string[] {
  if ((stream.subjects?.length ?? 0) > 0) return streamSubjects(stream);
  return streamSubjects(stream).filter((own) => subjects.some(({ subject }) => subject === own));
}

export function isSameConsumer(a: PlannedConsumer, b: PlannedConsumer): boolean {
  return a.stream === b.stream && consumerName(a) === consumerName(b);
}
