import { isDeepStrictEqual } from 'node:util';
import { retry } from '#basics/node/wait/index.ts';
import type { JetStreamApi } from '#broker/cluster/jetstream/api.ts';
import { playError } from '../model/errors.ts';
import { unusedSubject } from '../model/plan-assets.ts';
import type { PlanConsumer, PlanStream, PlayPlan } from '../model/plan.ts';
import { ApiRefusal } from './play-api.ts';

export type Assets = Pick<PlayPlan, 'streams' | 'consumers'>;

export const NO_ASSETS: Assets = { streams: [], consumers: [] };

/** How long a step is retried. It is long enough for a leader election. */
const RETRY_MS = 12_000;
const UNAVAILABLE = 10008;
const NO_PEERS = 10005;
const NOT_FOUND = new Set([10014, 10059]);
const AT_ONCE = 16;

interface Step {
  /** What the step does, worded to complete the error message "The server refuses to …". */
  title: string;
  run(): Promise<unknown>;
  undo(): Promise<unknown>;
}

/**
 * Changes the streams and consumers on the servers from the plan `before` to the plan `next`. If the server refuses a
 * step, the earlier steps are undone. Streams are deleted last, because that cannot be undone.
 *
 * @throws JetlabError `play-refused`
 */
export async function changeAssets(api: JetStreamApi, before: Assets, next: Assets): Promise<void> {
  const done: Step[] = [];
  for (const phase of phasesOf(api, before, next)) {
    for (let at = 0; at < phase.length; at += AT_ONCE) {
      const steps = phase.slice(at, at + AT_ONCE);
      const results = await Promise.allSettled(
        steps.map((step) => retry(step.run, isTransient, { timeoutMs: RETRY_MS, everyMs: 100 })),
      );
      // If a step got no response, count it as done, so that the rollback undoes it too. The server may have executed
      // it.
      done.push(...steps.filter((_, n) => results[n]?.status !== 'rejected' || isTransient(results[n].reason)));
      const failed = results.findIndex(({ status }) => status === 'rejected');
      if (failed === -1) continue;
      for (const step of before === NO_ASSETS ? [] : done.toReversed()) await step.undo().catch(() => undefined);
      throw refusal(
        steps[failed]?.title ?? '',
        (results[failed] as PromiseRejectedResult).reason,
        before !== NO_ASSETS,
      );
    }
  }
}

/** Awaits the deletion of a stream or consumer, and ignores the error that it does not exist. */
export function unlessGone(deletion: Promise<unknown>): Promise<unknown> {
  return deletion.catch((error: unknown) => {
    if (!(error instanceof ApiRefusal && NOT_FOUND.has(error.code))) throw error;
  });
}

/** Returns the steps, grouped into phases that must run in order. The steps within a phase can run in parallel. */
function phasesOf(api: JetStreamApi, before: Assets, next: Assets): Step[][] {
  const streamIn = ({ streams }: Assets, name: string) => streams.find((stream) => stream.name === name);
  const consumerIn = ({ consumers }: Assets, { stream, name }: PlanConsumer) =>
    consumers.find((consumer) => consumer.stream === stream && consumer.name === name);
  const update = ({ name, config }: PlanStream) => api.updateStream(name, config);
  const remove = ({ name }: PlanStream) => unlessGone(api.deleteStream(name));
  const put = ({ stream, name, config }: PlanConsumer) =>
    api.createConsumer(stream, name, { stream_name: stream, config });
  const drop = ({ stream, name }: PlanConsumer) => unlessGone(api.deleteConsumer(stream, name));

  // First remove the subjects that a stream loses, so that another stream can take them without an overlap.
  const taken = (old: PlanStream) =>
    old.subjects.some((subject) => !streamIn(next, old.name)?.subjects.includes(subject));
  const narrowed = (old: PlanStream): PlanStream => {
    const kept = old.subjects.filter((subject) => streamIn(next, old.name)?.subjects.includes(subject));
    return { ...old, config: { ...old.config, subjects: kept.length > 0 ? kept : [unusedSubject(old.name)] } };
  };
  const narrowing = before.streams.filter(taken).map((old) => ({
    title: `change the stream ${old.name}`,
    run: () => update(narrowed(old)),
    undo: () => update(old),
  }));
  const streams = next.streams.flatMap((stream): Step[] => {
    const { name, config } = stream;
    const old = streamIn(before, name);
    if (old === undefined) {
      return [
        { title: `create the stream ${name}`, run: () => api.createStream(name, config), undo: () => remove(stream) },
      ];
    }
    const undo = () => update(taken(old) ? narrowed(old) : old);
    return isDeepStrictEqual(old.config, config)
      ? []
      : [{ title: `change the stream ${name}`, run: () => update(stream), undo }];
  });
  const consumers = Object.groupBy(
    next.consumers.filter((consumer) => !isDeepStrictEqual(consumerIn(before, consumer)?.config, consumer.config)),
    (consumer) => (consumerIn(before, consumer) ? 'changed' : 'added'),
  );
  const putStep = (consumer: PlanConsumer): Step => {
    const old = consumerIn(before, consumer);
    const title = `${old ? 'change' : 'create'} the consumer ${consumer.name} of ${consumer.stream}`;
    return { title, run: () => put(consumer), undo: () => (old ? put(old) : drop(consumer)) };
  };
  // In a work queue, delete old consumers first, because the server refuses consumers with overlapping filters.
  const dropped = Object.groupBy(
    before.consumers.filter((old) => !consumerIn(next, old) && streamIn(next, old.stream)),
    (old) => (streamIn(before, old.stream)?.config['retention'] === 'workqueue' ? 'first' : 'last'),
  );
  const dropStep = (old: PlanConsumer): Step => ({
    title: `delete the consumer ${old.name} of ${old.stream}`,
    run: () => drop(old),
    undo: () => put(old),
  });
  const removed = before.streams
    .filter(({ name }) => !streamIn(next, name))
    .map((old) => ({
      title: `delete the stream ${old.name}`,
      run: () => remove(old),
      undo: () => api.createStream(old.name, narrowed(old).config),
    }));
  return [
    narrowing,
    streams,
    (dropped.first ?? []).map(dropStep),
    (consumers.changed ?? []).map(putStep),
    (consumers.added ?? []).map(putStep),
    (dropped.last ?? []).map(dropStep),
    removed,
  ];
}

function isTransient(error: unknown): boolean {
  return !(error instanceof ApiRefusal) || error.code === UNAVAILABLE;
}

function refusal(title: string, error: unknown, isEdit: boolean): Error {
  const needsNodes = 'Start the nodes that are down, and try again.';
  if (isTransient(error) || !(error instanceof ApiRefusal)) {
    return playError('play-refused', {
      reason: `Jetlab could not ${title}: JetStream does not answer.`,
      help: needsNodes,
    });
  }
  const reason = `The server refuses to ${title}: ${error.message}.`;
  if (error.code === NO_PEERS) {
    return playError('play-refused', {
      reason,
      help: `${needsNodes} If all run, lower its replicas or its max_bytes.`,
    });
  }
  if (!isEdit) return playError('play-refused', { reason, help: 'Change the design.' });
  return playError('play-refused', {
    reason: `${reason} Undo the edit, or use Stop and Play. Later edits wait until then.`,
    help: 'Stop and Play creates all streams and consumers anew.',
  });
}
