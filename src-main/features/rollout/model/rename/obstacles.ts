import { isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import { parseTransform, transformImage } from '#basics/subject/transform/transform.ts';
import { streamSubjects, type PlannedStream } from '#features/design/model/document.ts';
import { isOwnMapping, namingOld, ownStreams, type RenameContext } from './context.ts';
import { isRelay } from './relay.ts';
import { needsOldName, renamedPart, withNewNames } from './renaming.ts';

/**
 * Returns a sentence for each thing that the user must change before a rename can begin. With any of these obstacles,
 * the rename would lose messages.
 */
export function renameObstacles(context: RenameContext): string[] {
  const { live, renaming, by } = context;
  const { from } = renaming;
  return [
    ...live.silent.map((name) => `${name} does not answer, so nobody knows whether it stores ${from}.`),
    ...namingOld(live, renaming).flatMap((stream) => takenNames(stream, context)),
    ...live.streams.filter(({ name }) => !isRelay(name)).flatMap((stream) => otherUses(stream, context)),
    ...(by === 'streams' ? [] : conflictingMappings(context)),
  ];
}

/** Returns a sentence for each limitation of this rename that the user should know about. */
export function renameLimits({ live, renaming, by }: RenameContext): string[] {
  const { from, to } = renaming;
  const storing = namingOld(live, renaming);
  const wider = storing.filter((stream) => streamSubjects(stream).some((item) => isWider(item, from)));
  const queues = storing.filter(({ retention }) => retention === 'workqueue' || retention === 'interest');
  return [
    ...(storing.length > 0
      ? ['Stored messages keep their old names. A new consumer that reads them needs both names.']
      : []),
    ...(by === 'streams'
      ? [
          `Jetlab cannot change the configuration of these servers, so the streams rename the messages. Subscribers without a stream must listen to ${from} and ${to} until every publisher has moved.`,
        ]
      : [
          `Services that answer requests on ${from} must also listen on ${to} before the second phase.`,
          ...wider.map(
            ({ name }) =>
              `${name} stores ${from} as a part of more subjects. Subscribers of the old name must move before the second phase.`,
          ),
          ...(wider.length > 0 ? [] : queues).map(
            ({ name }) =>
              `${name} deletes messages that its consumers have acked. Subscribers of the old name can miss some of these in the second phase.`,
          ),
        ]),
  ];
}

function isWider(pattern: string, from: string): boolean {
  return subjectsCollide(pattern, from) && !isSubset(pattern, from);
}

/** Reports other streams that already store the new name. The server would refuse to add it to this stream. */
function takenNames(stream: PlannedStream, { live, renaming }: RenameContext): string[] {
  const names = withNewNames(streamSubjects(stream), renaming);
  return ownStreams(live)
    .filter((other) => other.name !== stream.name && !isRelay(other.name))
    .flatMap((other) => {
      const taken = names.find((name) => streamSubjects(other).some((item) => subjectsCollide(item, name)));
      return taken === undefined ? [] : [`${other.name} stores ${taken} already, which ${stream.name} needs.`];
    });
}

/** Reports other uses of the old name: filters of mirrors and sources, subject transforms, and republishing. */
function otherUses(stream: PlannedStream, { renaming, by }: RenameContext): string[] {
  interface Origin {
    name: string;
    filter_subject?: string;
    subject_transforms?: { src: string }[];
  }
  const origins = [stream['mirror'], ...((stream['sources'] as unknown[] | null) ?? [])].filter(Boolean) as Origin[];
  const copies = origins.filter(({ filter_subject: filter, subject_transforms: more = [] }) =>
    [filter, ...more.map(({ src }) => src)].some((item) => item && needsOldName(item, renaming)),
  );
  const republished = (stream['republish'] as { src?: string } | null)?.src;
  const transformed = (stream['subject_transform'] as { src?: string } | null)?.src;
  const isTransforming = transformed !== undefined && transformed !== renaming.from;
  return [
    ...copies.map(({ name }) => `${stream.name} copies only old names from ${name}. Let it copy the new ones too.`),
    ...(republished && needsOldName(republished, renaming)
      ? [`${stream.name} publishes old names again. Let it do that with the new ones.`]
      : []),
    ...(isTransforming && (by === 'streams' || subjectsCollide(transformed || '>', renaming.from))
      ? [`${stream.name} already transforms its subjects.`]
      : []),
  ];
}

/**
 * Reports mappings that conflict with the rename. A message is mapped once, and with two mappings for a subject the
 * server uses only one.
 */
function conflictingMappings({ live, renaming }: RenameContext): string[] {
  const { from } = renaming;
  return live.mappings
    .filter((mapping) => !isOwnMapping(mapping, renaming))
    .flatMap((mapping) => {
      if (subjectsCollide(mapping.subject, from)) return [`The mapping of ${mapping.subject} also applies to ${from}.`];
      const isUnclear = mapping.to.some(({ subject }) => {
        const { transform } = parseTransform(mapping.subject, subject);
        const image = transform === null ? subject : transformImage(transform);
        return renamedPart(image, renaming) !== null && !isSubset(subject, from);
      });
      return isUnclear ? [`The mapping of ${mapping.subject} leads to some names of ${from} and to others.`] : [];
    });
}
