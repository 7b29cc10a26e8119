import { leavesOf } from '../../../model/lesson/condition.ts';
import type { Facts } from '../../../model/lesson/facts.ts';
import type { LessonFile, LessonStep } from '../../../model/lesson/lesson-file.ts';
import type { LessonRun } from '../../../model/lesson/lesson.ts';
import { nodeMeant } from '../../../model/lesson/read-facts.ts';

/**
 * Returns the stream, consumer, bucket, key and nodes for the placeholders in the screen element that a step points at,
 * such as `:stream` or `leader`. The names come from the step's actions, conditions and measurements. If the step names
 * no stream or bucket, uses the first one that the lesson declares and that exists.
 */
export function pointTargetsOf(file: LessonFile, step: LessonStep | null, facts: Facts): LessonRun['places'] {
  const named = step === null ? [] : namedIn(step);
  const streams = [...named.flatMap((item) => item.stream ?? []), ...file.changes.streams];
  const stream = streams.find((name) => facts.streams.some((stream) => stream.name === name)) ?? null;
  const buckets = [...named.flatMap((item) => item.bucket ?? []), ...file.changes.buckets];
  const bucket = buckets.find((name) => facts.buckets.some(({ config }) => config.bucket === name)) ?? null;
  const led = stream ?? (bucket === null ? null : `KV_${bucket}`);
  const node = named.find((item) => item.node !== undefined)?.node;
  const isUp = (at: string) => at !== 'stopped' && at !== 'crashed';
  return {
    stream,
    consumer: consumerOf(stream, named, facts),
    bucket,
    key: named.find((item) => item.key !== undefined)?.key ?? null,
    sequence: facts.streams.find(({ name }) => name === stream)?.last_seq || null,
    leader: facts.groups.find(({ id }) => id === `stream/${led}`)?.leader ?? null,
    follower: stream === null ? null : nodeMeant(`follower of ${stream}`, facts),
    named: node === undefined ? null : nodeMeant(node, facts),
    down: facts.lab?.nodes.find(({ state }) => !isUp(state.at))?.name ?? null,
  };
}

/**
 * Returns the stream's consumer that the step names, or its first consumer if the step names none; `null` if that
 * consumer does not exist.
 */
function consumerOf(stream: string | null, named: readonly Named[], facts: Facts): string | null {
  const there = facts.consumers.filter((consumer) => consumer.stream === stream).map(({ name }) => name);
  const wanted = named.find((item) => item.stream === stream && item.consumer !== undefined)?.consumer;
  return there.find((name) => wanted === undefined || name === wanted) ?? null;
}

/** The fields with which an action or a reading names a stream, consumer, bucket, key or node. */
interface Named {
  do?: string;
  see?: string;
  stream?: string | undefined;
  consumer?: string | undefined;
  bucket?: string | undefined;
  key?: string | undefined;
  node?: string | undefined;
}

function namedIn(step: LessonStep): Named[] {
  const until = 'until' in step && step.until !== undefined ? leavesOf(step.until) : [];
  return [...(step.kind === 'do' ? step.forMe : []), ...until, ...step.figures, ...step.measure];
}
