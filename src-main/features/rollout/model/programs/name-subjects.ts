import type { SeenPattern } from '#broker/observe/flow/model/flows.ts';
import type { Design, Placeholder, PlannedSubject } from '#features/design/model/document.ts';
import { placeholderAccepts } from '#features/design/model/placeholder.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { freeName } from '#features/design/model/wiring/new-items.ts';
import { nameFor } from '../discover.ts';

const SHAPES = ['uuid', 'date', 'integer'] as const;

/** A subject that programs use, as a design would list it, with the placeholders that it needs. */
export interface NamedSubject {
  planned: PlannedSubject;
  placeholders: Placeholder[];
}

/** Gives each pattern its name in a design: that of the planned subject, or else a new one with placeholders. */
export function nameSubjects(design: Design, patterns: readonly SeenPattern[]): Map<string, NamedSubject> {
  const named = new Map<string, NamedSubject>(
    design.subjects.toReversed().map((planned) => [toPattern(planned.subject), { planned, placeholders: [] }]),
  );
  const made: { placeholder: Placeholder; values: readonly string[] }[] = [];
  const isTaken = (name: string): boolean =>
    [...design.placeholders, ...made.map(({ placeholder }) => placeholder)].some((other) => other.name === name);

  for (const { pattern, wildcards, size } of patterns) {
    if (named.has(pattern)) continue;
    const tokens = pattern.split('.');
    const open = [...wildcards];
    const placeholders: Placeholder[] = [];
    for (const [at, token] of tokens.entries()) {
      const { values = [], distinct = 0 } = (token === '*' ? open.shift() : undefined) ?? {};
      if (distinct === 0) continue;
      const shape = SHAPES.find((type) => values.every((value) => placeholderAccepts({ name: '', type }, value)));
      const type =
        shape ?? (distinct === values.length && values.every((value) => !/\d/.test(value)) ? 'enum' : 'string');
      // The same values in two subjects are one placeholder, which an output then takes from its input.
      const same = made.find(
        (other) =>
          other.placeholder.type === type &&
          !placeholders.includes(other.placeholder) &&
          values.filter((value) => other.values.includes(value)).length * 2 > values.length,
      );
      const name = freeName(nameFor(tokens.slice(0, at), type), isTaken, '');
      const placeholder: Placeholder = same?.placeholder ?? {
        name,
        type,
        ...(type === 'enum' && { values: values.toSorted() }),
      };
      if (same === undefined) made.push({ placeholder, values });
      placeholders.push(placeholder);
      tokens[at] = `{${placeholder.name}}`;
    }
    named.set(pattern, { planned: { subject: tokens.join('.'), ...(size > 0 && { size }) }, placeholders });
  }
  return named;
}
