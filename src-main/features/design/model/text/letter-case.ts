import type { z } from 'zod';
import { consumerFields } from '#features/config/model/consumer/fields/all.ts';
import { streamFields } from '#features/config/model/stream/fields/all.ts';
import { fieldOf, isHolder, type Path } from './written-texts.ts';

/** A place in a file, with the values that it can have. */
interface Choice {
  path: Path;
  choices?: readonly unknown[] | undefined;
}

/** The values that a schema would accept, if it has refused one that is not among them. */
export function choicesOf(issue: z.core.$ZodIssue): Choice['choices'] {
  return issue.code === 'invalid_value' ? issue.values : undefined;
}

/**
 * Replaces each value that differs from one of its choices only in its letter case: `File` becomes `file`.
 *
 * @returns whether any value was replaced
 */
export function putKnownCase(value: unknown, places: readonly Choice[]): boolean {
  let hasReplaced = false;
  for (const { path, choices = [] } of places) {
    const [holder, key] = [path.slice(0, -1).reduce(fieldOf, value), path.at(-1) ?? ''];
    const written = fieldOf(holder, key);
    if (typeof written !== 'string' || choices.includes(written)) continue;
    const lower = written.toLowerCase();
    if (choices.includes(lower) && isHolder(holder)) hasReplaced = Reflect.set(holder, key, lower);
  }
  return hasReplaced;
}

/** The choices in streams, consumers and their environments. The design's schema leaves these fields unchecked. */
export function configChoices(design: unknown): Choice[] {
  return Object.entries({ streams: streamFields, consumers: consumerFields }).flatMap(([list, fields]) => {
    const configs = Object.entries(fieldOf(design, list) ?? {}).flatMap(([at, config]) => [
      [list, at],
      ...Object.keys(fieldOf(config, 'environments') ?? {}).map((name) => [list, at, 'environments', name]),
    ]);
    return fields.flatMap((field) => {
      const choices = field.choices?.map(({ value }) => value);
      return choices === undefined ? [] : configs.map((path) => ({ path: [...path, field.name], choices }));
    });
  });
}
