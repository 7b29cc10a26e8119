import { subjectsCollide } from '#basics/subject/subject.ts';
import { compareWithLive } from '#features/design/model/compare/compare.ts';
import { withoutServerFields, type LiveAssets } from '#features/design/model/compare/live.ts';
import {
  consumerName,
  emptyDesign,
  streamSubjects,
  type Design,
  type PlannedConsumer,
} from '#features/design/model/document.ts';
import { isRelay, relayFromNow } from '../rename/relay.ts';
import type { ApplyStep } from './apply-plan.ts';
import { endedSubjects, formatEnded } from './ended-subjects.ts';
import { undoneConsumer, undoneStream } from './undo-fields.ts';

type Assets = Pick<Design, 'streams' | 'consumers' | 'mappings' | 'roles'>;

/** The items that an apply changed, in their state before and after it. */
export interface Touched {
  before: Assets;
  after: Assets;
  /** The items that the apply created, as keys such as `stream:ORDERS`, which an apply accepts in its `remove` list. */
  created: string[];
}

/**
 * Collects the items that the steps changed.
 *
 * @param steps the steps that had an effect
 */
export function touchedBy(steps: readonly ApplyStep[], live: LiveAssets): Touched {
  const touched: Touched = { before: noAssets(), after: noAssets(), created: [] };
  const { before, after, created } = touched;
  for (const { id, request, undo } of steps) {
    switch (request.do) {
      case 'put-stream': {
        const name = String(request.config['name']);
        after.streams = [...after.streams.filter((stream) => stream.name !== name), { ...request.config, name }];
        if (request.isNew) created.push(id);
        else if (!before.streams.some((stream) => stream.name === name)) {
          before.streams.push(...live.streams.filter((stream) => stream.name === name));
        }
        continue;
      }
      case 'delete-stream':
        before.streams.push(...live.streams.filter((stream) => stream.name === request.stream));
        before.consumers.push(
          ...live.consumers.filter(
            (consumer) => consumer.stream === request.stream && consumer.durable_name !== undefined,
          ),
        );
        continue;
      case 'put-consumer':
        after.consumers.push({ ...request.config, stream: request.stream });
        if (request.isNew) created.push(id);
        else before.consumers.push(...consumersNamed(live, request.stream, nameOf(request.config)));
        continue;
      case 'delete-consumer':
        before.consumers.push(...consumersNamed(live, request.stream, request.consumer));
        continue;
      case 'account': {
        if (undo.do !== 'account') continue;
        const mappings = changesOf(request.mappings, undo.mappings, ({ subject }) => `mapping:${subject}`);
        const roles = changesOf(request.roles, undo.roles, ({ name }) => `role:${name}`);
        Object.assign(before, { mappings: mappings.before, roles: roles.before });
        Object.assign(after, { mappings: mappings.after, roles: roles.after });
        created.push(...mappings.created, ...roles.created);
        continue;
      }
      case 'put-back':
        created.push(`stream:${request.stream}`);
        continue;
      // This request occurs only as the undo of another step.
      case 'restore-stream':
    }
  }
  return touched;
}

/**
 * Returns what must be applied to undo an apply: a design with the earlier configurations, and the items to delete.
 *
 * @param options.restored streams that are restored with their consumers from a snapshot
 * @param options.positions the newest sequence of each stream
 */
export function takeBackPlan(
  { before, after, created }: Touched,
  live: LiveAssets,
  options: { restored: ReadonlySet<string>; positions: Readonly<Record<string, number>> },
): { design: Design; remove: ReadonlySet<string> } {
  const streams = before.streams.map((stream) => {
    const there = live.streams.find((candidate) => candidate.name === stream.name);
    if (there === undefined)
      return isRelay(stream.name) ? relayFromNow(stream, options.positions) : withoutServerFields(stream);
    return undoneStream(
      stream,
      after.streams.find(({ name }) => name === stream.name),
      there,
    );
  });
  const consumers = before.consumers
    .filter(({ stream }) => !options.restored.has(stream))
    .map((consumer) => {
      const [applied, there] = [after, live].map(
        (all) => consumersNamed(all, consumer.stream, consumerName(consumer))[0],
      );
      return there === undefined ? withoutServerFields(consumer) : undoneConsumer(consumer, applied, there);
    });
  const { mappings, roles } = before;
  return { design: { ...emptyDesign('before'), streams, consumers, mappings, roles }, remove: new Set(created) };
}

/** Describes each item that has been changed or deleted since the apply. */
export function changedSince({ after }: Touched, live: LiveAssets): string[] {
  return compareWithLive({ ...emptyDesign('after'), ...after }, live)
    .filter(({ state }) => state === 'differs' || state === 'plan-only')
    .map(({ name, fields }) =>
      fields.length === 0 ? `${name} is gone` : `${name}: ${fields.map(({ field }) => field).join(', ')}`,
    );
}

/**
 * Returns a sentence for each conflict: the undo would restore a stream's former subjects, but another stream has taken
 * some of them since the apply.
 */
export function takenSince({ before, created }: Touched, live: LiveAssets): string[] {
  return before.streams.flatMap((stream) =>
    live.streams
      .filter((other) => other.name !== stream.name && !created.includes(`stream:${other.name}`))
      .filter((other) => !before.streams.some((stream) => stream.name === other.name))
      .filter((other) => streamSubjects(other).some((a) => streamSubjects(stream).some((b) => subjectsCollide(a, b))))
      .map((other) => `${other.name} now stores subjects that ${stream.name} had.`),
  );
}

/** Returns a sentence for each subject that a stream stores now, and none after the plan of `takeBackPlan`. */
export function endedByTakeBack({ design, remove }: ReturnType<typeof takeBackPlan>, live: LiveAssets): string[] {
  const changed = new Set(design.streams.map(({ name }) => name));
  const kept = live.streams.filter(({ name }) => !changed.has(name) && !remove.has(`stream:${name}`));
  return endedSubjects({ ...design, streams: [...design.streams, ...kept] }, compareWithLive(design, live)).map(
    (ended) => `After this, no stream stores ${formatEnded(ended)}.`,
  );
}

function changesOf<T>(next: readonly T[], last: readonly T[], keyOf: (item: T) => string) {
  const without = (some: readonly T[], others: readonly T[]): T[] => {
    const same = new Set(others.map((other) => JSON.stringify(other)));
    return some.filter((item) => !same.has(JSON.stringify(item)));
  };
  const known = new Set(last.map(keyOf));
  const created = next.map(keyOf).filter((key) => !known.has(key));
  return { before: without(last, next), after: without(next, last), created };
}

function consumersNamed({ consumers }: Pick<LiveAssets, 'consumers'>, stream: string, name: string): PlannedConsumer[] {
  return consumers.filter((consumer) => consumer.stream === stream && consumerName(consumer) === name);
}

function nameOf(config: Record<string, unknown>): string {
  return String(config['durable_name'] ?? config['name']);
}

function noAssets(): Assets {
  return { streams: [], consumers: [], mappings: [], roles: [] };
}
