import { z } from 'zod';
import type { ObjectEntry } from '../model/object.ts';
import { metaSubject } from './names.ts';

/**
 * The meta message of an object, as in ADR-20. Most missing or invalid fields get a default, because other clients
 * write these messages too.
 */
const Meta = z.looseObject({
  name: z.string(),
  description: z.string().catch(''),
  bucket: z.string().catch(''),
  nuid: z.string().catch(''),
  size: z.number().catch(0),
  chunks: z.number().catch(0),
  digest: z.string().catch(''),
  deleted: z.boolean().catch(false),
  headers: z.record(z.string(), z.array(z.string())).catch({}),
  metadata: z.record(z.string(), z.string()).catch({}),
  options: z
    .looseObject({
      max_chunk_size: z.number().optional(),
      link: z.object({ bucket: z.string(), name: z.string().optional() }).optional(),
    })
    .catch({}),
});

export interface MetaMessage {
  subject: string;
  seq: number;
  /** Milliseconds since the epoch. */
  time: number;
  data: Uint8Array;
}

/** Parses a meta message; `null` if it does not describe an object. */
export function readMeta(
  bucket: string,
  message: MetaMessage,
): { entry: ObjectEntry; deleted: boolean; raw: Record<string, unknown> } | null {
  const meta = Meta.safeParse(parseJson(message.data)).data;
  if (!meta || meta.name === '') return null;
  const { link, max_chunk_size: maxChunkSize } = meta.options;
  return {
    deleted: meta.deleted,
    raw: meta,
    entry: {
      name: meta.name,
      description: meta.description,
      nuid: meta.nuid,
      size: meta.size,
      chunks: meta.chunks,
      time: message.time,
      digest: meta.digest,
      headers: meta.headers,
      metadata: meta.metadata,
      link: link ? { bucket: link.bucket, name: link.name ?? null } : null,
      maxChunkSize: maxChunkSize ?? null,
      revision: message.seq,
      subject: message.subject,
      isOddlyNamed: message.subject !== metaSubject(bucket, meta.name),
    },
  };
}

/**
 * Serializes a meta message to the same bytes that other clients write. Like them, it leaves out empty optional fields.
 */
export function writeMeta(
  bucket: string,
  entry: Omit<ObjectEntry, 'time' | 'revision' | 'subject' | 'isOddlyNamed'>,
  now: Date,
  deleted = false,
) {
  const { link, maxChunkSize } = entry;
  const isEmpty = (record: object) => Object.keys(record).length === 0;
  return JSON.stringify({
    name: entry.name,
    ...(entry.description === '' ? {} : { description: entry.description }),
    ...(isEmpty(entry.headers) ? {} : { headers: entry.headers }),
    ...(isEmpty(entry.metadata) ? {} : { metadata: entry.metadata }),
    options: {
      ...(link ? { link: { bucket: link.bucket, ...(link.name === null ? {} : { name: link.name }) } } : {}),
      ...(maxChunkSize === null ? {} : { max_chunk_size: maxChunkSize }),
    },
    bucket,
    nuid: entry.nuid,
    size: entry.size,
    mtime: now.toISOString(),
    chunks: entry.chunks,
    ...(deleted ? { deleted } : {}),
    ...(entry.digest === '' ? {} : { digest: entry.digest }),
  });
}

function parseJson(data: Uint8Array): unknown {
  try {
    return JSON.parse(Buffer.from(data).toString('utf8')) as unknown;
  } catch {
    return null;
  }
}
