import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { applyTransform, parseTransform, transformImage } from '#basics/subject/transform/transform.ts';

/** The subject under which a stream stores a message, after its subject transform. */
export function subjectIn(
  config: Pick<StreamConfig, 'subject_transform'>,
  subject: string,
): { subject: string; isByChance: boolean } {
  const { src = '', dest = '' } = config.subject_transform ?? {};
  const transform = dest === '' ? null : parseTransform(src, dest).transform;
  const stored = transform === null ? null : applyTransform(transform, subject);
  if (transform === null || stored === null) return { subject, isByChance: false };
  const isByChance = transform.functions.some(({ fn }) => fn === 'random');
  return { subject: isByChance ? transformImage(transform) : stored, isByChance };
}
