import { checkConsumerConfig, readConsumerConfig } from '#features/config/model/consumer/index.ts';
import {
  checkStreamConfig,
  readStreamConfig,
  type ReadProblem,
  type StreamConfig,
} from '#features/config/model/stream/index.ts';
import {
  consumerFilters,
  consumerName,
  isServerField,
  streamSubjects,
  type Design,
  type PlannedConsumer,
  type PlannedStream,
} from '../document.ts';
import { NANOS_FIELDS } from '../text/read-design.ts';
import type { RuleResult } from './violation.ts';

/**
 * The cluster size that the configuration checks assume. It is enough for any valid number of replicas. The actual size
 * is known only when the design is applied.
 */
export const PLANNED_SERVERS = 5;
/** The fields that the rules in this file skip, because other lint rules check them. */
const CHECKED_ELSEWHERE = new Set(['name', 'durable_name', 'subjects', 'filter_subject', 'filter_subjects']);

const ofStream = new WeakMap<PlannedStream, readonly RuleResult[]>();
const ofConsumer = new WeakMap<PlannedConsumer, { stream: PlannedStream; results: readonly RuleResult[] }>();

/** Reports the stream and consumer configurations that the server would always refuse. */
export function checkConfigs(design: Design): RuleResult[] {
  const streams = new Map(design.streams.map((stream) => [stream.name, stream]));
  return [
    ...design.streams.flatMap(streamResults),
    ...design.consumers.flatMap((consumer) => {
      const stream = streams.get(consumer.stream);
      return stream === undefined ? [] : consumerResults(consumer, stream);
    }),
  ];
}

/** Returns the errors for which the server would refuse the stream, given the other streams. */
export function streamErrors(stream: PlannedStream, others: readonly PlannedStream[]): Wrong[] {
  return streamProblems(stream, others).filter(isError);
}

/** Returns the errors and the advice that the stream wizard would show for the stream, given the other streams. */
export function streamProblems(stream: PlannedStream, others: readonly PlannedStream[]): Wrong[] {
  const read = readPlannedStream(stream);
  if (!read.ok) return read.problems.map(shape);
  const existing = others.map((other) => ({
    name: other.name,
    subjects: streamSubjects(other),
    config: streamConfigOf(other),
  }));
  return checkStreamConfig(read.config, { servers: PLANNED_SERVERS, existing });
}

/** Returns the errors for which the server would refuse the consumer, given the other consumers of its stream. */
export function consumerErrors(
  consumer: PlannedConsumer,
  stream: PlannedStream,
  others: readonly PlannedConsumer[],
): Wrong[] {
  return consumerProblems(consumer, stream, others).filter(isError);
}

/**
 * Returns the errors and the advice that the consumer wizard would show for the consumer, given the other consumers of
 * its stream.
 */
export function consumerProblems(
  consumer: PlannedConsumer,
  stream: PlannedStream,
  others: readonly PlannedConsumer[],
): Wrong[] {
  const read = readPlannedConsumer(consumer);
  if (!read.ok) return read.problems.map(shape);
  const existing = others.map((other) => ({ name: consumerName(other), filters: consumerFilters(other) }));
  return checkConsumerConfig(read.config, { stream: streamConfigOf(stream), existing });
}

/** Reads the configuration that the server would get for the consumer. */
export function readPlannedConsumer(consumer: PlannedConsumer): ReturnType<typeof readConsumerConfig> {
  const { stream: _stream, ...rest } = consumer;
  // Default to explicit acks, as an apply does if the plan does not set an ack policy.
  return readConsumerConfig({
    ack_policy: 'explicit',
    ...wire(rest),
    ...(consumerFilters(consumer).length > 1 ? { filter_subject: undefined } : {}),
  });
}

/** Reads the configuration that the server would get for the stream. */
export function readPlannedStream(stream: PlannedStream): ReturnType<typeof readStreamConfig> {
  return readStreamConfig(streamConfigOf(stream));
}

function streamConfigOf(stream: PlannedStream): StreamConfig {
  return { ...wire(stream), subjects: [...streamSubjects(stream)] } as StreamConfig;
}

function isError({ severity }: Wrong): boolean {
  return severity === 'error';
}

function streamResults(stream: PlannedStream): readonly RuleResult[] {
  let reported = ofStream.get(stream);
  if (reported === undefined) {
    reported = refusedBy(streamErrors(stream, []), stream.name, { is: 'stream', stream: stream.name });
    ofStream.set(stream, reported);
  }
  return reported;
}

function consumerResults(consumer: PlannedConsumer, stream: PlannedStream): readonly RuleResult[] {
  const known = ofConsumer.get(consumer);
  if (known?.stream === stream) return known.results;
  const name = consumerName(consumer);
  const wrong = consumerErrors(consumer, stream, []);
  const reported = refusedBy(wrong, `Consumer ${name}`, { is: 'consumer', stream: consumer.stream, consumer: name });
  ofConsumer.set(consumer, { stream, results: reported });
  return reported;
}

export interface Wrong {
  field: string;
  severity: 'error' | 'advice';
  text: string;
  code?: number;
  ways?: readonly { label: string; patch: Readonly<Record<string, unknown>> }[];
}

function refusedBy(wrong: readonly Wrong[], what: string, target: RuleResult['target']): RuleResult[] {
  return wrong
    .filter((wrong) => !CHECKED_ELSEWHERE.has(wrong.field))
    .map((wrong) => ({
      rule: 'config-refused',
      target,
      text: `${what}, ${wrong.field}: ${wrong.text}${codeOf(wrong.code)}`,
    }));
}

/** Reports a value of the wrong type as an error, because the server would refuse the whole request. */
function shape({ path, text }: ReadProblem): Wrong {
  const isDuration = NANOS_FIELDS.has(path.split('.')[0] ?? '');
  return { field: path, severity: 'error', text: isDuration ? 'Write a duration such as 30s or 7d.' : `${text}.` };
}

function codeOf(code: number | undefined): string {
  return code === undefined ? '' : ` (${code})`;
}

function wire(item: object): object {
  return Object.fromEntries(Object.entries(item).filter(([key, value]) => isServerField(key) && value !== undefined));
}
