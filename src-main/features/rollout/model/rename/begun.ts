import type { LiveAssets } from '#features/design/model/compare/live.ts';
import { consumerFilters, streamSubjects } from '#features/design/model/document.ts';
import type { Applied } from '../applied.ts';
import { isOwnMapping, type RenameContext } from './context.ts';
import { isMapped, nextPhase, RENAME_PHASES, type RenamePhase } from './phases.ts';
import { renamedPart, type Renaming } from './renaming.ts';

/** A rename of which at least one phase is applied. */
export interface BegunRename extends Renaming {
  last: RenamePhase;
}

/**
 * Returns the renames that have begun, in the order in which they began.
 *
 * @param applied the history of applies, newest first
 */
export function begunRenames(
  applied: readonly Pick<Applied, 'rename' | 'takenBackAt' | 'report'>[],
): readonly BegunRename[] {
  const found = new Map<string, BegunRename>();
  for (const { rename, takenBackAt, report } of applied.toReversed()) {
    if (rename === null || takenBackAt !== null || report.outcome !== 'applied') continue;
    const { from, to, phase } = rename;
    const key = `${from} ${to}`;
    const before = found.get(key);
    // The same rename has begun again after it was reversed, so move it to the end of the order.
    if (before && RENAME_PHASES.indexOf(phase) <= RENAME_PHASES.indexOf(before.last)) found.delete(key);
    found.set(key, { from, to, last: phase });
  }
  return [...found.values()];
}

/** A subject rename that is in progress or has ended. Applying a design must not undo the rename. */
export interface RenameState extends Renaming {
  /** The phase to apply next; `null` if the rename has ended. */
  next: RenamePhase | null;
}

/**
 * The state of each begun rename. Leaves out renames that left no trace in the cluster, for example after a reset of
 * the lab.
 */
export function renameStates(
  begun: readonly BegunRename[],
  { live, by }: Pick<RenameContext, 'live' | 'by'>,
): RenameState[] {
  return begun.flatMap(({ from, to, last }) => {
    const context = { live, by, renaming: { from, to }, positions: {} };
    if (isMapped(context)) return [{ from, to, next: nextPhase(context, false) }];
    if (last === 'end') return [{ from, to, next: null }];
    return hasBothNames(live, { from, to }) ? [{ from, to, next: nextPhase(context, false) }] : [];
  });
}

/**
 * Returns the renames whose mapping from the old name to the new name is active on the servers. For these renames, no
 * stream receives a message with the old name.
 */
export function mappedRenames<T extends Renaming>(begun: readonly T[], mappings: LiveAssets['mappings']): T[] {
  return begun.filter((renaming) => mappings.some((mapping) => isOwnMapping(mapping, renaming)));
}

function hasBothNames({ streams, consumers, roles }: LiveAssets, renaming: Renaming): boolean {
  const lists = [
    ...streams.map(streamSubjects),
    ...consumers.map(consumerFilters),
    ...roles.flatMap(({ publish, subscribe }) => [publish?.allow ?? [], subscribe?.allow ?? []]),
  ];
  return lists.some((names) =>
    names.some((name) => {
      const next = renamedPart(name, renaming);
      return next !== null && next !== name && names.includes(next);
    }),
  );
}
