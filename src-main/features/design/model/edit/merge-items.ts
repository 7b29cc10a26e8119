import { isSameValue } from '#features/config/model/config-diff.ts';
import { COMMENT_KEY } from '../text/comments.ts';

/** Something that both designs of a merge have under one name, with different values. The first design's stay. */
export interface MergeConflict {
  /** Such as `stream`, `role` or `setting`. */
  kind: string;
  name: string;
  /** The fields that differ. Empty for a setting that is a single value. */
  fields: string[];
}

interface Combined<T> {
  item: T;
  differing: string[];
}

/** Merges lists of named items, and collects the conflicts. A result has the own items first, then the new ones. */
export class ItemMerger {
  readonly conflicts: MergeConflict[] = [];

  /**
   * For configurations: a missing field means its default, so an own item stays as it is.
   *
   * @param withDefaults fills in the defaults, so that a missing field equals one that is written out
   */
  whole<T extends object>(
    kind: string,
    own: readonly T[],
    others: readonly T[],
    nameOf: (item: T) => string,
    withDefaults: (item: T) => object = (item) => item,
  ): T[] {
    return this.merge(kind, own, others, nameOf, (item, other) => ({
      item,
      differing: item === other ? [] : differingFields(withDefaults(item), withDefaults(other)),
    }));
  }

  /** For descriptions: a missing field says nothing, so an own item gets the fields that it lacks. */
  byField<T extends object>(kind: string, own: readonly T[], others: readonly T[], nameOf: (item: T) => string): T[] {
    return this.merge(kind, own, others, nameOf, completed);
  }

  /** Merges items of one name as `combine` does. */
  merge<T>(
    kind: string,
    own: readonly T[],
    others: readonly T[],
    nameOf: (item: T) => string,
    combine: (item: T, other: T) => Combined<T>,
  ): T[] {
    const items = [...own];
    const indexes = new Map(own.map((item, at) => [nameOf(item), at]));
    for (const other of others) {
      const name = nameOf(other);
      const at = indexes.get(name) ?? items.length;
      const { item, differing } = combine(items[at] ?? other, other);
      indexes.set(name, at);
      items[at] = item;
      if (differing.length > 0) this.conflicts.push({ kind, name, fields: differing });
    }
    return items;
  }
}

/** Adds the fields of `other` that `own` lacks, and names the fields that both set to different values. */
export function completed<T extends object>(own: T, other: T): Combined<T> {
  const different = differingFields(own, other).filter((field) => valueOf(other, field) !== undefined);
  const lacking = different.filter((field) => valueOf(own, field) === undefined);
  const added = Object.fromEntries(lacking.map((field) => [field, valueOf(other, field)]));
  return {
    item: lacking.length === 0 ? own : { ...own, ...added },
    differing: different.filter((field) => !lacking.includes(field)),
  };
}

/** The fields that only one item has, or that have different values. Comments do not count. */
export function differingFields(own: object, other: object): string[] {
  if (own === other) return [];
  return Object.keys({ ...other, ...own })
    .filter((field) => field !== COMMENT_KEY)
    .filter((field) => !isSameValue(valueOf(own, field), valueOf(other, field)));
}

function valueOf(item: object, field: string): unknown {
  return (item as Record<string, unknown>)[field];
}
