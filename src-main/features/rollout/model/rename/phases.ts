import { isBucketStream } from '#basics/nats/bucket-stream.ts';
import { isSubset } from '#basics/subject/subject.ts';
import { type PermissionList, type PlannedRole } from '#broker/cluster/access/model/roles.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import {
  consumerFilters,
  consumerName,
  emptyDesign,
  streamSubjects,
  type Design,
  type PlannedConsumer,
  type PlannedStream,
} from '#features/design/model/document.ts';
import { isOwnMapping, namingOld, ownMapping, ownStreams, type RenameContext } from './context.ts';
import { relayName, relayOf } from './relay.ts';
import { destinationOf, renamedPart, withNewNames, withoutOldNames, type Renaming } from './renaming.ts';

/**
 * The phases of a rename while clients run:
 *
 *     accept    streams, consumers and users take both names
 *     map       the servers give the new name to every message. Subscribers of the old name still get each one
 *     move      consumers drop the old name. Applications switch to the new one
 *     end       the old name is removed
 */
export const RENAME_PHASES = ['accept', 'map', 'move', 'end'] as const;
export type RenamePhase = (typeof RENAME_PHASES)[number];

/** One step of a rename phase: a partial design to apply, and the items to delete. */
export interface PhaseGoal {
  design: Design;
  remove: ReadonlySet<string>;
}

/** Returns the steps that make up a phase, in the order in which they must run. */
export function targetsOf(phase: RenamePhase, context: RenameContext): PhaseGoal[] {
  const { live, renaming, by } = context;
  const withoutOld = (names: readonly string[]): string[] => withoutOldNames(names, renaming);
  switch (phase) {
    case 'accept': {
      const withNew = (names: readonly string[]): string[] => withNewNames(names, renaming);
      return [
        target({
          streams: streamsWith(live, withNew),
          consumers: consumersWith(live, withNew),
          roles: rolesWith(live, withNew),
        }),
      ];
    }
    case 'map': {
      if (by === 'streams') {
        const subject_transform = { src: renaming.from, dest: destinationOf(renaming.to) };
        return [target({ streams: namingOld(live, renaming).map(({ name }) => ({ name, subject_transform })) })];
      }
      const relay = relayOf(context);
      const mapping = target({ mappings: [...redirected(live, renaming), ownMapping(renaming)] });
      const narrowed = streamsWith(live, withoutOld);
      // The relay is the stream that republishes renamed messages under their old name. If it captures the new subject
      // itself, create it before the mapping, so that it exists when the first message arrives.
      if (relay !== null && relay.subjects !== undefined) return [target({ streams: [relay] }), mapping];
      return [mapping, target({ streams: [...narrowed, ...(relay === null ? [] : [relay])] })];
    }
    case 'move':
      return [target({ consumers: consumersWith(live, withoutOld) })];
    case 'end': {
      if (by === 'streams') {
        const streams = transforming(live, renaming).map((stream) => {
          const subjects = withoutOld(streamSubjects(stream));
          return { name: stream.name, subjects, subject_transform: null };
        });
        return [target({ streams })];
      }
      return [
        target({ roles: rolesWith(live, withoutOld) }, [`mapping:${renaming.from}`]),
        target({}, [`stream:${relayName(renaming)}`]),
      ];
    }
  }
}

/** Predicts the account's assets after the given steps, in order to plan the next phase. */
export function afterTargets(live: LiveAssets, targets: readonly PhaseGoal[]): LiveAssets {
  let next = live;
  for (const { design, remove } of targets) {
    const merged = <T>(there: readonly T[], planned: readonly T[], keyOf: (item: T) => string): T[] => {
      const changed = new Map(planned.map((item) => [keyOf(item), item]));
      const known = new Set(there.map(keyOf));
      return [
        ...there.filter((item) => !remove.has(keyOf(item))).map((item) => ({ ...item, ...changed.get(keyOf(item)) })),
        ...planned.filter((item) => !known.has(keyOf(item))),
      ];
    };
    next = {
      ...next,
      streams: merged(next.streams, design.streams, ({ name }) => `stream:${name}`),
      consumers: merged(next.consumers, design.consumers, (entry) => `consumer:${entry.stream}/${consumerName(entry)}`),
      mappings: merged(next.mappings, design.mappings, ({ subject }) => `mapping:${subject}`),
      roles: merged(next.roles, design.roles, ({ name }) => `role:${name}`),
    };
  }
  return next;
}

/** Returns the next phase; `null` after the last one. `hasEnded` is whether the last phase was already applied. */
export function nextPhase(context: RenameContext, hasEnded: boolean): RenamePhase | null {
  const changes = (phase: RenamePhase): boolean =>
    targetsOf(phase, context).some(
      ({ design }) => design.streams.length + design.consumers.length + design.roles.length > 0,
    );
  if (isMapped(context)) return changes('move') ? 'move' : 'end';
  if (changes('accept')) return 'accept';
  return hasEnded ? null : 'map';
}

/** Whether messages with an old name get the new one now. */
export function isMapped({ live, renaming, by }: RenameContext): boolean {
  return by === 'streams'
    ? transforming(live, renaming).length > 0
    : live.mappings.some((mapping) => isOwnMapping(mapping, renaming));
}

/** Redirects mappings that lead to an old name to the new name, because the server maps a message only once. */
export function redirected({ mappings }: Pick<LiveAssets, 'mappings'>, renaming: Renaming): Design['mappings'] {
  return mappings
    .filter(({ to }) => to.some(({ subject }) => isSubset(subject, renaming.from)))
    .map((mapping) => ({
      ...mapping,
      to: mapping.to.map((item) =>
        isSubset(item.subject, renaming.from)
          ? { ...item, subject: renamedPart(item.subject, renaming) ?? item.subject }
          : item,
      ),
    }));
}

function transforming(live: LiveAssets, { from }: Renaming): PlannedStream[] {
  return live.streams.filter((stream) => (stream['subject_transform'] as { src?: string } | null)?.src === from);
}

type Change = (names: readonly string[]) => string[];

function streamsWith(live: LiveAssets, change: Change): PlannedStream[] {
  return ownStreams(live).flatMap((stream) => {
    const subjects = change(streamSubjects(stream));
    // Skip a stream that the change would leave without subjects. That happens if it does not have the new name yet.
    if (subjects.length === 0) return [];
    return isSame(subjects, streamSubjects(stream)) ? [] : [{ name: stream.name, subjects }];
  });
}

function consumersWith(live: LiveAssets, change: Change): PlannedConsumer[] {
  return live.consumers.flatMap((consumer) => {
    const filters = consumerFilters(consumer);
    const changed = change(filters);
    const isOurs = consumer.durable_name !== undefined && !isBucketStream(consumer.stream);
    if (!isOurs || changed.length === 0 || isSame(changed, filters)) return [];
    return [{ stream: consumer.stream, durable_name: consumer.durable_name, filter_subjects: changed }];
  });
}

function rolesWith(live: LiveAssets, change: Change): PlannedRole[] {
  return live.roles.flatMap((role) => {
    const changed = {
      ...role,
      ...(role.publish && { publish: listsWith(role.publish, change) }),
      ...(role.subscribe && { subscribe: listsWith(role.subscribe, change) }),
    };
    return JSON.stringify(changed) === JSON.stringify(role) ? [] : [changed];
  });
}

/**
 * Applies `change` to the subjects of a permission's allow and deny lists. It is called once for each queue group,
 * because an entry of the form "subject queue" applies only to that group.
 *
 * @param change gets the subjects, which list they are in, and their queue group (empty if they have none)
 */
export function listsWith(
  lists: PermissionList,
  change: (names: readonly string[], of: 'allow' | 'deny', queue: string) => string[],
): PermissionList {
  const changed = (all: readonly string[], of: 'allow' | 'deny'): string[] => {
    const queues = [...new Set(all.map((entry) => entry.split(' ')[1] ?? ''))];
    const next = queues.flatMap((queue) =>
      change(subjectsFor(all, queue), of, queue).map((subject) => (queue === '' ? subject : `${subject} ${queue}`)),
    );
    return isSame(next, all) ? [...all] : next;
  };
  return {
    ...lists,
    ...(lists.allow && { allow: changed(lists.allow, 'allow') }),
    ...(lists.deny && { deny: changed(lists.deny, 'deny') }),
  };
}

/** The subjects of a permission list that are for one queue group. */
export function subjectsFor(entries: readonly string[], queue: string): string[] {
  return entries.flatMap((entry) => {
    const [subject = '', of = ''] = entry.split(' ');
    return of === queue ? [subject] : [];
  });
}

export function isSame(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((item) => b.includes(item));
}

function target(part: Partial<Design>, remove: readonly string[] = []): PhaseGoal {
  return { design: { ...emptyDesign('rename'), ...part }, remove: new Set(remove) };
}
