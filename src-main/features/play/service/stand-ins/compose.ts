import { createHash } from 'node:crypto';
import type { Placeholder } from '#features/design/model/document.ts';
import { sampleSubject } from '#features/design/model/placeholder.ts';
import { paddedPayload } from '#features/design/model/sample-payload.ts';
import { countOf } from '../../model/ledger/publication-registry.ts';
import type { Publication } from '../../model/plan.ts';
import { subjectSampler } from '../../model/subject-sampler.ts';

const KEYS = 100;
const OBJECTS = 20;

/** What a stand-in publishes for one message of a publication. */
export interface Composed {
  subject: string;
  payload: Uint8Array | string;
  /** Set for a message that the user has sent, and for all that it causes. It ties them in their trace. */
  traceparent?: string | undefined;
  /** The value of `CAUSE_HEADER`. */
  cause?: string | undefined;
  /**
   * Set for a put into an object store: the object's only chunk, which is published before the metadata in `payload`.
   * Together they replace the object's previous version.
   */
  chunk?: { subject: string; payload: Uint8Array };
}

/** What an output takes from its input. */
export interface Inherited {
  /** The id of the first message of the chain; `null` if no stand-in has sent that. */
  firstId: number | null;
  /** The values of the input's placeholders, by their tokens. */
  values: ReadonlyMap<string, string>;
}

export type Compose = (count: number, inherited?: Inherited) => Composed;

/** Returns a function that builds the nth message of a publication. */
export function composerOf(publication: Publication, placeholders: ReadonlyMap<string, Placeholder>): Compose {
  const payload = paddedPayload(publication.text, publication.size);
  const { name } = publication;
  if (publication.kind === 'key')
    return (count, inherited) => ({ subject: `$KV.${name}.key-${inherited?.firstId ?? count % KEYS}`, payload });
  if (publication.kind !== 'object') {
    const subjectOf = subjectSampler(name, placeholders);
    const tokens = name.split('.');
    // An id that the input lacks is that of the first message, so that it is the same along the chain.
    const idOf = (token: string, { firstId }: Inherited): string | undefined =>
      firstId === null || !token.startsWith('{') || placeholders.get(token.slice(1, -1))?.type === 'enum'
        ? undefined
        : sampleSubject(token, placeholders, countOf(firstId));
    return (count, inherited) => {
      if (inherited === undefined || !name.includes('{')) return { subject: subjectOf(count), payload };
      const own = tokens.map(
        (token) => inherited.values.get(token) ?? idOf(token, inherited) ?? (/^[{*>]/.test(token) ? null : token),
      );
      const sample = own.includes(null) ? subjectOf(count).split('.') : [];
      return { subject: own.map((value, at) => value ?? sample[at]).join('.'), payload };
    };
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
