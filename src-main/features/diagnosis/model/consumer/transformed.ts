import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import { parseTransform, transformImage } from '#basics/subject/transform/transform.ts';

/** Says why a stream's subject transform gives no subject that a filter matches; `null` if it may give one. */
export function whyTransformMisses(
  { subject_transform: given }: Pick<StreamConfig, 'subject_transform'>,
  filter: string,
): string | null {
  const transform = given?.dest ? parseTransform(given.src || '>', given.dest).transform : null;
  if (transform === null) return null;
  const image = transformImage(transform);
  if (!subjectsCollide(filter, image))
    return isSubset(filter, transform.source)
      ? `The subject_transform renames each message on ${filter} to ${image}.`
      : null;
  const tokens = filter.split('.');
  // After a function that gives several tokens, the image ends, and the places of the others are unknown.
  const placed = transform.functions.slice(0, image.split('.').length);
  const beyond = placed.flatMap((one, at) =>
    one.fn === 'partition' && one.buckets > 0 && Number(tokens[at]) >= one.buckets ? one.buckets : [],
  );
  return beyond[0] === undefined ? null : `The subject_transform gives only the partitions 0 to ${beyond[0] - 1}.`;
}
