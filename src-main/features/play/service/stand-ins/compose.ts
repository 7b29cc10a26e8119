import { createHash } from 'node:crypto';
import type { Placeholder } from '#features/design/model/document.ts';
import { paddedPayload } from '#features/design/model/sample-payload.ts';
import type { Publication } from '../../model/plan.ts';
import { subjectSampler } from '../../model/subject-sampler.ts';

const KEYS = 100;
const OBJECTS = 20;

/** What a stand-in publishes for one message of a publication. */
export interface Composed {
  subject: string;
  payload: Uint8Array | string;
  /** Set for a message that the user has sent. */
  isFollowed?: true;
  /**
   * Set for a put into an object store: the object's only chunk, which is published before the metadata in `payload`.
   * Together they replace the object's previous version.
   */
  chunk?: { subject: string; payload: Uint8Array };
}

/** Returns a function that builds the nth message of a publication. */
export function composerOf(
  publication: Publication,
  placeholders: ReadonlyMap<string, Placeholder>,
): (count: number) => Composed {
  const payload = paddedPayload(publication.text, publication.size);
  const { name } = publication;
  if (publication.kind === 'key') return (count) => ({ subject: `$KV.${name}.key-${count % KEYS}`, payload });
  if (publication.kind !== 'object') {
    const subjectOf = subjectSampler(name, placeholders);
    return (count) => ({ subject: subjectOf(count), payload });
  }
  const digest = `SHA-256=${base64url(createHash('sha256').update(payload).digest())}`;
  return (count) => {
    const object = `object-${count % OBJECTS}`;
    const mtime = new Date().toISOString();
    const meta = {
      name: object,
      bucket: name,
      nuid: object,
      size: payload.length,
      chunks: 1,
      digest,
      mtime,
      options: {},
    };
    return {
      subject: `$O.${name}.M.${base64url(Buffer.from(object))}`,
      payload: JSON.stringify(meta),
      chunk: { subject: `$O.${name}.C.${object}`, payload },
    };
  };
}

/** Encodes as URL-safe base64 with padding, as object stores do. Node's own `base64url` omits the padding. */
function base64url(bytes: Buffer): string {
  return bytes.toString('base64').replaceAll('+', '-').replaceAll('/', '_');
}
