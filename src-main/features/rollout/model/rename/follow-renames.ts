import { isSubset } from '#basics/subject/subject.ts';
import { type PermissionList, type PlannedMapping } from '#broker/cluster/access/model/roles.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import {
  consumerFilters,
  consumerName,
  streamSubjects,
  type Design,
  type PlannedConsumer,
} from '#features/design/model/document.ts';
import { firstAccountOnly } from '#features/design/model/isolation/accounts.ts';
import type { RenameState } from './begun.ts';
import { isOwnMapping, ownMapping, type RenameContext } from './context.ts';
import { isSame, listsWith, redirected, subjectsFor } from './phases.ts';
import type { FollowedRename } from './rename.ts';
import { needsOldName, renamedPart, withNewNames, withoutOldNames, type Renaming } from './renaming.ts';

export type FollowedNames = FollowedRename['names'][number];

/**
 * Returns the subject names that a stream, consumer or role needs at this point of a rename.
 *
 * @param there the item's subject names in the cluster; `null` if the cluster does not have the item
 */
type NamesOf = (kind: FollowedNames['kind'], plan: readonly string[], there: readonly string[] | null) => string[];

/**
 * Returns the design with the subject names that the cluster needs now, so that applying it undoes no rename. For
 * example, these are the names after each phase of renaming `orders.>` to `shop.order.>`:
 *
 *     design      after "accept"           after "map"      after "end"
 *     orders.>    orders.>, shop.order.>   shop.order.>     shop.order.>, until the design has the new names itself
 */
export function followRenames(
  design: Design,
  live: LiveAssets,
  states: readonly RenameState[],
  by: RenameContext['by'],
): { design: Design; renames: FollowedRename[] } {
  let next = firstAccountOnly(design);
  const renames: FollowedRename[] = [];
  for (const state of states) {
    const names: FollowedNames[] = [];
    if (state.next !== null) {
      next = withNames(next, live, namesDuring(state, by), names);
      next = { ...next, mappings: mappingsDuring(next, live, state) };
    } else {
      next = withNames(next, live, namesAfter(state), names);
      // If the design still has an old name anywhere, assume that it predates the rename. Then also use the new names
      // in the streams, consumers and roles that the cluster does not have yet.
      if (names.length > 0) next = withNewNamesOnly(next, live, state, names);
    }
    if (state.next !== null || names.length > 0) renames.push({ ...state, names });
  }
  return { design: next, renames };
}

/**
 * Returns the design with new names in place of the old ones.
 *
 * @param changed collects the names that differ
 */
export function withNewNamesIn(design: Design, renaming: Renaming, changed: FollowedNames[]): Design {
  const nothing = { streams: [], consumers: [], mappings: [], roles: [], silent: [], messages: {} };
  return withNewNamesOnly(design, nothing, renaming, changed);
}

/** Replaces old names with new ones, but only in items that the cluster does not have. */
function withNewNamesOnly(design: Design, live: LiveAssets, renaming: Renaming, changed: FollowedNames[]): Design {
  const change: NamesOf = (_, plan, there) =>
    there === null ? withoutOldNames(withNewNames(plan, renaming), renaming) : [...plan];
  return { ...withNames(design, live, change, changed), mappings: allRedirected(design.mappings, renaming) };
}

function namesDuring(state: RenameState, by: RenameContext['by']): NamesOf {
  const isMapped = state.next === 'move' || state.next === 'end';
  const isOld = (name: string): boolean => needsOldName(name, state);
  const keepsOld = (kind: FollowedNames['kind'], there: readonly string[] | null): boolean => {
    if (!isMapped) return true;
    if (kind === 'stream') return by === 'streams';
    return there === null ? kind === 'role' || state.next === 'move' : there.some(isOld);
  };
  return (kind, plan, there) => {
    const all = withNewNames(plan, state);
    if (!keepsOld(kind, there)) return withoutOldNames(all, state);
    // The design may already have the new name while the cluster still needs the old name, so keep both.
    const old = (there ?? []).filter((item) => isOld(item) && isCovered(renamedPart(item, state), all));
    return [...new Set([...old, ...all])];
  };
}

/**
 * Returns a function that updates a design's subject names for a rename that has ended. It replaces an old name with
 * the new name if the cluster already uses the new name. If the design lists both names, the user wants the old name
 * back, so both stay.
 */
function namesAfter(renaming: Renaming): NamesOf {
  return (_, plan, there) =>
    plan.flatMap((name) => {
      const next = renamedPart(name, renaming);
      const isBehind =
        next !== null && needsOldName(name, renaming) && !isCovered(next, plan) && isCovered(next, there ?? []);
      if (!isBehind) return [name];
      return isSubset(name, renaming.from) && !isCovered(name, there ?? []) ? [next] : [name, next];
    });
}

function isCovered(name: string | null, by: readonly string[]): boolean {
  return name !== null && by.some((item) => isSubset(name, item));
}

function mappingsDuring({ mappings }: Design, live: LiveAssets, state: RenameState): Design['mappings'] {
  if (live.mappings.some((mapping) => isOwnMapping(mapping, state))) {
    return [...allRedirected(mappings, state).filter(({ subject }) => subject !== state.from), ownMapping(state)];
  }
  // A mapping in the design may already have the new name as its destination. If the same mapping in the cluster still
  // has the old name, use the old name.
  const before = allRedirected(mappings, { from: state.to, to: state.from });
  const targetsOf = (mapping: PlannedMapping | undefined): string =>
    JSON.stringify(mapping?.to.map((item) => item.subject));
  return mappings.map((mapping, i) => {
    const there = live.mappings.find(({ subject }) => subject === mapping.subject);
    return targetsOf(there) === targetsOf(before[i]) ? (before[i] ?? mapping) : mapping;
  });
}

function allRedirected(mappings: Design['mappings'], renaming: Renaming): Design['mappings'] {
  return mappings.map((mapping) => redirected({ mappings: [mapping] }, renaming)[0] ?? mapping);
}

/**
 * Returns the design with each item's names replaced by the result of `change`.
 *
 * @param changed collects the names that differ
 */
function withNames(design: Design, live: LiveAssets, change: NamesOf, changed: FollowedNames[]): Design {
  const namesOf = (
    kind: FollowedNames['kind'],
    name: string,
    plan: readonly string[],
    there: readonly string[] | null,
  ): readonly string[] => {
    const now = change(kind, plan, there);
    if (isSame(now, plan)) return plan;
    changed.push({ kind, name, plan: [...plan], now });
    // If only the order differs, use the cluster's list, so that a comparison shows no difference.
    return there !== null && isSame(now, there) ? there : now;
  };
  const keyOf = (consumer: PlannedConsumer): string => `${consumer.stream}/${consumerName(consumer)}`;
  return {
    ...design,
    streams: design.streams.map((stream) => {
      const there = live.streams.find(({ name }) => name === stream.name);
      const plan = streamSubjects(stream);
      const now = namesOf('stream', stream.name, plan, there ? streamSubjects(there) : null);
      return now === plan ? stream : { ...stream, subjects: [...now] };
    }),
    consumers: design.consumers.map((consumer) => {
      const there = live.consumers.find((candidate) => keyOf(candidate) === keyOf(consumer));
      const plan = consumerFilters(consumer);
      const now = namesOf('consumer', keyOf(consumer), plan, there ? consumerFilters(there) : null);
      return now === plan ? consumer : withFilters(consumer, now);
    }),
    roles: design.roles.map((role) => {
      const there = live.roles.find(({ name }) => name === role.name);
      const changedIn = (lists: PermissionList, others: PermissionList | undefined): PermissionList =>
        listsWith(lists, (names, list, queue) => [
          ...namesOf('role', role.name, names, there ? subjectsFor(others?.[list] ?? [], queue) : null),
        ]);
      return {
        ...role,
        ...(role.publish && { publish: changedIn(role.publish, there?.publish) }),
        ...(role.subscribe && { subscribe: changedIn(role.subscribe, there?.subscribe) }),
      };
    }),
  };
}

function withFilters(consumer: PlannedConsumer, filters: readonly string[]): PlannedConsumer {
  const [only, more] = filters;
  if (consumer.filter_subject && only !== undefined && more === undefined) return { ...consumer, filter_subject: only };
  const { filter_subject: _, ...rest } = consumer;
  return { ...rest, filter_subjects: [...filters] };
}
