import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { JsonSchemas, SchemaVerdict, TrafficCheck } from '../model/payload-schema.ts';
import { DecodedPayload, Packing, PayloadForm, PayloadSource, SchemaFile } from '../model/payload.ts';

/** For Protobuf: the full name of a type in the workspace's .proto files. With `null`, fields are shown by number. */
const TypeName = z.string().max(512).nullable();

/** A file name that is safe on every platform. */
const SchemaName = z.string().regex(/^[A-Za-z0-9_-][A-Za-z0-9_.-]{0,100}\.proto$/, 'a file name that ends with .proto');

export const payload = {
  'payload.decode': command({
    effect: 'read',
    input: z.object({
      source: PayloadSource,
      form: z.union([PayloadForm, z.literal('auto')]),
      packing: z.union([Packing, z.literal('auto')]),
      /**
       * The number of spaces per nesting level. 0 puts everything on one line, except that JSON is shown exactly as
       * stored.
       */
      indent: z.number().int().min(0).max(8),
      type: TypeName,
      maxChars: z.number().int().min(1).max(4_000_000),
    }),
    output: DecodedPayload,
  }),
  /** Reads a range of a payload's bytes, for saving or copying them: at most 2 MiB per call. */
  'payload.read': command({
    effect: 'read',
    input: z.object({
      source: PayloadSource,
      packing: z.union([Packing, z.literal('auto')]),
      offset: z.number().int().min(0),
      length: z.number().int().min(0).max(2_097_152),
    }),
    output: z.object({ base64: z.string(), size: z.number() }),
  }),
  /**
   * Validates a payload against the schema of its subject; `null` if the subject has no schema. With `hasFields`,
   * template fields such as `{{n}}` are filled in first.
   */
  'payload.check': command({
    effect: 'read',
    input: z.object({ subject: z.string().max(4_096), source: PayloadSource, hasFields: z.boolean().default(false) }),
    output: SchemaVerdict.nullable(),
  }),
  /** Encodes JSON as the Protobuf type of the subject; `null` if the subject has no such type. */
  'payload.encode': command({
    effect: 'read',
    input: z.object({ subject: z.string().max(4_096), json: z.string().max(600_000) }),
    output: z.object({ base64: z.string(), problems: z.array(z.string()) }).nullable(),
  }),
  /** A payload made from the JSON Schema of a subject; `null` if the subject has none. */
  'payload.sample': command({
    effect: 'read',
    input: z.object({ subject: z.string().max(4_096) }),
    output: z.string().nullable(),
  }),
  /**
   * Validates each published message for as long as a window watches this topic. Uses the schemas in `only`, or all
   * known schemas if `only` is `null`.
   */
  'payload.traffic': topic({ past: 'none', params: z.object({ only: JsonSchemas.nullable() }), value: TrafficCheck }),
  /** The .proto files kept in the workspace. */
  'payload.schemas': topic({ past: 'live', params: z.null(), value: z.array(SchemaFile) }),
  'payload.saveSchema': command({
    effect: 'local',
    input: z.object({ name: SchemaName, text: z.string().max(500_000) }),
    output: SchemaFile,
  }),
  'payload.removeSchema': command({ effect: 'local', input: z.object({ name: SchemaName }), output: z.null() }),
};
