import { z } from 'zod';

/**
 * Where a payload's bytes come from: the call to the host contains them, or the host reads them from a stream. To read
 * a KV revision, use the revision as the sequence.
 */
export const PayloadSource = z.discriminatedUnion('at', [
  /**
   * The call to the host contains the bytes. A call is limited to a million bytes, so a larger payload must be read
   * from its stream.
   */
  z.object({ at: z.literal('inline'), base64: z.string().max(900_000) }),
  z.object({ at: z.literal('message'), stream: z.string(), seq: z.number().int().positive() }),
]);
export type PayloadSource = z.infer<typeof PayloadSource>;

export const PayloadForm = z.enum(['json', 'text', 'hex', 'base64', 'msgpack', 'cbor', 'protobuf']);
export type PayloadForm = z.infer<typeof PayloadForm>;

export const Packing = z.enum(['none', 'gzip', 'zlib', 'zstd', 'snappy']);
export type Packing = z.infer<typeof Packing>;

export const DecodedPayload = z.object({
  form: PayloadForm,
  packing: Packing,
  /** Why Jetlab chose the format, as a sentence; `null` if the user chose it. */
  guess: z.string().nullable(),
  text: z.string(),
  /** Set if `text` does not show the whole payload. */
  isCut: z.boolean(),
  /** The size of the payload as stored, in bytes, before any decompression. */
  size: z.number(),
  /**
   * The size after decompression; `null` if the payload was not compressed. If decompression stopped at the size limit,
   * `isUnpackedCut` is set.
   */
  unpackedSize: z.number().nullable(),
  isUnpackedCut: z.boolean(),
  /**
   * Why the payload is not valid in the chosen format; `null` if it is valid. With a problem, `text` shows as much as
   * possible.
   */
  problem: z.string().nullable(),
});
export type DecodedPayload = z.infer<typeof DecodedPayload>;

export const SchemaFile = z.object({
  name: z.string(),
  /** The full names of the message types that the file defines. */
  types: z.array(z.string()),
  /** Why the file cannot be used. */
  problem: z.string().nullable(),
});
export type SchemaFile = z.infer<typeof SchemaFile>;
