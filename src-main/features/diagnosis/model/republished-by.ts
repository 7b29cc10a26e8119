import { z } from 'zod';
import type { Figure } from '#basics/check/check-result.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { subjectsCollide } from '#basics/subject/subject.ts';
import { parseTransform, transformImage } from '#basics/subject/transform/transform.ts';

/** A stream that republishes its messages to a subject of another stream. */
export const RepublishingStream = z.object({
  name: z.string(),
  src: z.string(),
  dest: z.string(),
  isHeadersOnly: z.boolean(),
});
export type RepublishingStream = z.infer<typeof RepublishingStream>;

/** Returns those of an account's streams whose republish destination overlaps with the subjects of `stream`. */
export function republishingTo(stream: StreamConfig, streams: readonly StreamConfig[]): RepublishingStream[] {
  return streams.flatMap(({ name, republish }) => {
    if (!republish || name === stream.name) return [];
    const { transform } = parseTransform(republish.src ?? '', republish.dest);
    if (transform === null || !stream.subjects?.some((own) => subjectsCollide(own, transformImage(transform))))
      return [];
    return { name, src: republish.src || '>', dest: republish.dest, isHeadersOnly: republish.headers_only === true };
  });
}

/** Describes a republishing stream for the facts of a verdict. */
export function republishFact({ name, src, dest, isHeadersOnly }: RepublishingStream): Figure {
  const what = isHeadersOnly ? 'only the headers of ' : '';
  return { label: `Stream ${name}`, value: `republishes ${what}${src} to ${dest}, without an ack or a retry` };
}
