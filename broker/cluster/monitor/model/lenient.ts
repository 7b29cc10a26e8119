import { z } from 'zod';

/**
 * Building blocks for schemas that never fail. Servers of other versions leave out fields, add new ones and change
 * types. A missing or unknown value becomes an empty one, and lists leave out items that are not objects.
 *
 * `catch` alone would give the same values. `default` is there for speed: servers omit most empty fields, and Zod
 * builds an issue with its message for each value that it catches.
 */
export const text = z.string().default('').catch('');
export const textOrNull = z.string().nullable().default(null).catch(null);
export const count = z.number().default(0).catch(0);
export const countOrNull = z.number().nullable().default(null).catch(null);
export const flag = z.boolean().default(false).catch(false);
export const texts = listOf(z.string());

/**
 * A schema for a list that drops the items that do not match `item`. Anything except an array becomes an empty list.
 */
export function listOf<T extends z.ZodType>(item: T) {
  return z
    .array(z.union([item, z.unknown().transform(() => misfit)]))
    .default([])
    .catch([])
    .transform((items) => items.filter((item) => item !== misfit) as z.output<T>[]);
}

/** A schema for a record that drops the values that do not match `item`. */
export function recordOf<T extends z.ZodType>(item: T) {
  return z
    .record(z.string(), z.union([item, z.unknown().transform(() => misfit)]))
    .default({})
    .catch({})
    .transform(
      (all) =>
        Object.fromEntries(Object.entries(all).filter(([, one]) => one !== misfit)) as Record<string, z.output<T>>,
    );
}

/** Wraps a schema so that a missing or mismatching value becomes `null`. */
export function orNull<T extends z.ZodType>(item: T) {
  return item.nullable().default(null).catch(null);
}

const misfit = Symbol('misfit');
