import { z } from 'zod';
import { nearestName } from '#basics/text/nearest-name.ts';

/** A field that appears in a YAML file but is not defined in the file's schema. */
export interface UnknownField {
  path: PropertyKey[];
  name: string;
  value: unknown;
  /** The field names that the schema allows at this position. */
  known: string[];
  /** The field names that the file has at this position. */
  siblings: string[];
  /** The allowed name that the user probably meant; `null` if none is similar. */
  nearest: string | null;
  /** For the path of a value inside this field, the paths of the known fields that get it through an alias. */
  usesOf?: (path: readonly PropertyKey[]) => (readonly PropertyKey[])[];
}

/** Finds the fields that the schema does not define, by comparing its input (`raw`) with its output (`kept`). */
export function unknownFields(schema: z.ZodType, raw: unknown, kept: unknown): UnknownField[] {
  const below = (given: unknown, read: unknown, path: PropertyKey[]): UnknownField[] => {
    if (!isObject(given) || !isObject(read)) return [];
    let namesOf: NamesOf | undefined;
    return Object.entries(given).flatMap(([key, value]) => {
      const here = [...path, Array.isArray(given) ? Number(key) : key];
      if (Object.hasOwn(read, key)) return below(value, read[key], here);
      namesOf ??= namesIn(schema, path, given);
      return { path: here, value, ...namesOf(key) };
    });
  };
  return below(raw, kept, []);
}

/**
 * Finds the unknown field that probably stands in place of a missing one: the one with a similar name, or else the only
 * one beside it. Returns none if the file has a value at that path.
 */
export function inPlaceOfMissing(schema: z.ZodType, raw: unknown, path: readonly PropertyKey[]): UnknownField[] {
  const [above, missing] = [path.slice(0, -1), String(path.at(-1))];
  const holder = above.reduce((value, key) => (isObject(value) ? value[String(key)] : undefined), raw);
  if (!isObject(holder) || Object.hasOwn(holder, missing)) return [];
  const namesOf = namesIn(schema, above, holder);
  const unknown = Object.entries(holder)
    .map(([key, value]) => ({ path: [...above, key], value, ...namesOf(key) }))
    .filter(({ name, known }) => known.includes(missing) && !known.includes(name));
  const similar = unknown.filter(({ nearest }) => nearest === missing);
  return similar.length === 0 && unknown.length === 1 ? unknown : similar;
}

/** The allowed name that is most similar to that of the field at a path, without being equal to it. */
export function nearestNameAt(schema: z.ZodType, path: readonly PropertyKey[]): string | null {
  return namesIn(schema, path.slice(0, -1), {})(String(path.at(-1))).nearest;
}

type NamesOf = (name: string) => Omit<UnknownField, 'path' | 'value'>;

/**
 * Compares the names of one object with those that the schema allows there. Its fields share one list of siblings,
 * because an object can have thousands of them.
 *
 * @param holder the object at `path`. A value such as its `kind` selects among the options of a union
 */
function namesIn(schema: z.ZodType, path: readonly PropertyKey[], holder: Record<string, unknown>): NamesOf {
  const holders = schemasAt(schema, path).filter((one) => one instanceof z.ZodObject);
  const selected = holders.filter(({ shape }) =>
    Object.entries(shape).some(([key, own]) => own instanceof z.ZodLiteral && own.safeParse(holder[key]).success),
  );
  const known = [...new Set((selected.length > 0 ? selected : holders).flatMap(({ shape }) => Object.keys(shape)))];
  const siblings = Object.keys(holder);
  return (name) => {
    const others = known.filter((other) => other !== name);
    return { name, known, siblings, nearest: nearestName(name, others) };
  };
}

/** The schemas that can apply to the value at a path, without their wrappers. */
export function schemasAt(schema: z.core.$ZodType | undefined, path: readonly PropertyKey[]): z.core.$ZodType[] {
  if (schema instanceof z.ZodUnion) return schema.options.flatMap((option) => schemasAt(option, path));
  if (schema instanceof z.ZodPipe) return [...schemasAt(schema.in, path), ...schemasAt(schema.out, path)];
  const isWrapper =
    schema instanceof z.ZodOptional || schema instanceof z.ZodDefault || schema instanceof z.ZodNullable;
  if (isWrapper || schema instanceof z.ZodLazy) return schemasAt(schema.unwrap(), path);
  const [step, ...rest] = path;
  if (step === undefined) return schema === undefined ? [] : [schema];
  if (schema instanceof z.ZodUnknown) return [schema];
  if (schema instanceof z.ZodObject) return schemasAt(schema.shape[String(step)], rest);
  if (schema instanceof z.ZodArray) return schemasAt(schema.element, rest);
  return schema instanceof z.ZodRecord ? schemasAt(schema.valueType, rest) : [];
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}
