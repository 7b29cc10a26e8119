import { z } from 'zod';

type Path = (string | number)[];

/** Finds the fields that a schema does not define, at any depth. A design's schemas accept and keep them. */
export function unknownPaths(schema: z.core.$ZodType, value: unknown, path: Path): Path[] {
  if (typeof value !== 'object' || value === null) return [];
  if (schema instanceof z.ZodOptional) return unknownPaths(schema.unwrap(), value, path);
  // No union of a design has two kinds of objects.
  if (schema instanceof z.ZodUnion) return schema.options.flatMap((option) => unknownPaths(option, value, path));
  if (schema instanceof z.ZodArray && Array.isArray(value))
    return value.flatMap((item, at) => unknownPaths(schema.element, item, [...path, at]));
  if (!(schema instanceof z.ZodObject)) return [];
  return Object.entries(value).flatMap(([key, inner]) =>
    Object.hasOwn(schema.shape, key) ? unknownPaths(schema.shape[key], inner, [...path, key]) : [[...path, key]],
  );
}
