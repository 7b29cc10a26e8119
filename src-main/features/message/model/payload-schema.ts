import { z } from 'zod';
import { parseExactJson } from '#basics/text/exact-json.ts';

/** What a wildcard of a pattern stands for: a token with this start and end, and usually one of `values`. */
export const TokenForm = z.object({
  start: z.string().optional(),
  end: z.string().optional(),
  values: z.array(z.string()).optional(),
});
export type TokenForm = z.infer<typeof TokenForm>;

/** The JSON Schemas of one file, by the subjects that they describe. */
export const JsonSchemas = z.object({
  /** The name of the file, for display. */
  from: z.string(),
  /** The schemas for each subject pattern. A payload must match at least one of its pattern's `schemas`. */
  rules: z.array(
    z.object({ pattern: z.string(), schemas: z.array(z.unknown()), tokens: z.array(TokenForm).optional() }),
  ),
  /** The patterns for which the file names a schema that Jetlab did not find. */
  unread: z.array(z.object({ pattern: z.string(), reason: z.string() })).optional(),
  /** The parts of the file that a `$ref` can name, such as `components`. */
  shared: z.record(z.string(), z.unknown()).optional(),
});
export type JsonSchemas = z.infer<typeof JsonSchemas>;

/** The result of validating a payload against the schema of its subject. */
export const SchemaVerdict = z.object({
  /** The file that has the schema. */
  from: z.string(),
  /** The Protobuf type; `null` for a JSON Schema. */
  type: z.string().nullable(),
  /** The problems found, such as "total must be a number". Empty if the payload is valid or was not checked. */
  problems: z.array(z.string()),
  /** Why Jetlab could not check the payload; `null` if it did. */
  unchecked: z.string().nullable(),
  /** Set if Jetlab could not find out which schema the subject has, if any. */
  isUnread: z.boolean().optional(),
  /** Why the schema may check less than its author meant. */
  doubt: z.string().optional(),
});
export type SchemaVerdict = z.infer<typeof SchemaVerdict>;

/**
 * One field of a JSON Schema, for forms and completion. Nested fields form a flat list, in which the fields of an
 * object come right after that object.
 */
export const SchemaField = z.object({
  path: z.array(z.string()),
  /** The field's type. `json` stands for every type that is not listed here, such as an array. */
  type: z.enum(['string', 'number', 'integer', 'boolean', 'object', 'json']),
  isRequired: z.boolean(),
  choices: z.array(z.json()),
  /** `choices` as JSON, if parsing changes a number among them, such as `1.10` or a 64-bit id. */
  exactChoices: z.string().optional(),
  about: z.string(),
});
export type SchemaField = z.infer<typeof SchemaField>;

/**
 * The choices of a field, with numbers that `JSON.stringify` writes as the schema does.
 *
 * @public for optional features
 */
export function choicesAsWritten({ choices, exactChoices }: SchemaField): SchemaField['choices'] {
  return exactChoices === undefined ? choices : (parseExactJson(exactChoices, 'digits') as SchemaField['choices']);
}

/**
 * The validation results of the messages published since the check began, grouped by the subject patterns that have a
 * schema.
 */
export const TrafficCheck = z.object({
  at: z.enum(['connecting', 'listening', 'failed']),
  /** Why the check failed. */
  problem: z.string().nullable(),
  /** A sentence for each schema that Jetlab did not find, and whose subjects it therefore does not check. */
  unread: z.array(z.string()).optional(),
  subjects: z.array(
    z.object({
      pattern: z.string(),
      from: z.string(),
      messages: z.number().int(),
      misfits: z.number().int(),
      unchecked: z.number().int(),
      /** The problems, most frequent first, each with a subject on which it was seen. */
      problems: z.array(z.object({ text: z.string(), count: z.number().int(), subject: z.string() })),
    }),
  ),
});
export type TrafficCheck = z.infer<typeof TrafficCheck>;
