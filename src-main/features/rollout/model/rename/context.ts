import { isBucketStream } from '#basics/nats/bucket-stream.ts';
import { subjectsCollide } from '#basics/subject/subject.ts';
import { type PlannedMapping } from '#broker/cluster/access/model/roles.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import { streamSubjects, type PlannedStream } from '#features/design/model/document.ts';
import { destinationOf, type Renaming } from './renaming.ts';

/** The state of the account that a rename works with. */
export interface RenameContext {
  live: LiveAssets;
  renaming: Renaming;
  /**
   * How a message gets its new subject: by a subject mapping in the server configuration, or by the streams' subject
   * transforms. Only a mapping also affects core subscribers, but Jetlab can change the server configuration only in
   * the lab.
   */
  by: 'mapping' | 'streams';
  /** The newest sequence of each stream. */
  positions: Readonly<Record<string, number>>;
}

/** Returns the streams that have subjects and do not belong to a bucket. */
export function ownStreams(live: LiveAssets): PlannedStream[] {
  return live.streams.filter((stream) => !isBucketStream(stream.name) && streamSubjects(stream).length > 0);
}

/** Returns the streams that capture subjects with the old name. */
export function namingOld(live: LiveAssets, { from }: Renaming): PlannedStream[] {
  return ownStreams(live).filter((stream) => streamSubjects(stream).some((item) => subjectsCollide(item, from)));
}

export function ownMapping({ from, to }: Renaming): PlannedMapping {
  return { subject: from, to: [{ subject: destinationOf(to) }] };
}

export function isOwnMapping(mapping: PlannedMapping, renaming: Renaming): boolean {
  const [only, more] = mapping.to;
  return mapping.subject === renaming.from && more === undefined && only?.subject === destinationOf(renaming.to);
}
