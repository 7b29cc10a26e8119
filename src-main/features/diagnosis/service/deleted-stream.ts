import { JetlabError } from '#basics/errors/errors.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { subjectMatches, subjectsCollide } from '#basics/subject/subject.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import type { Snapshot } from '#features/stream/model/snapshot.ts';
import { streamWithAnyOf } from '#features/stream/service/stream-names.ts';
import type { PublishCase } from '../model/publish/case.ts';
import { risksOfUndo, undoRemedy, type UndoSnapshot } from '../model/undo-snapshot.ts';
import { recentChanges } from './changes/recent-changes.ts';
import type { Past } from './past.ts';
import { optional } from './servers.ts';
import type { Sources } from './sources.ts';

/** The maximum number of snapshots whose configuration Jetlab reads from disk. */
const MAX_READ = 50;
const IF_IT_EXISTED =
  'If it existed, it may be deleted, or lost with its storage: a single server forgets a memory stream in a restart.';

/** Returns the newest snapshot from before a deletion of one of these streams. */
export async function snapshotOfDeleted(
  { target, past }: Pick<Sources, 'target' | 'past'>,
  names: string[],
): Promise<UndoSnapshot | undefined> {
  const [newest] = ((await past?.snapshots?.()) ?? [])
    .filter(({ stream, before }) => names.includes(stream) && before.endsWith('deleted'))
    .toSorted((a, b) => b.takenAt - a.takenAt);
  if (newest === undefined) return undefined;
  const config = await configOf(past, newest);
  const overlaps = await optional(streamWithAnyOf(target.run.account, config.subjects ?? []), null);
  return { ...undoOf(newest, config), ...(overlaps !== null && { overlaps }) };
}

function configOf(past: Past | undefined, { id }: Snapshot): Promise<Partial<StreamConfig>> {
  return past?.configOfSnapshot?.(id).catch(() => ({})) ?? Promise.resolve({});
}

function undoOf({ id, messages, takenAt, consumers }: Snapshot, config: Partial<StreamConfig>): UndoSnapshot {
  return { id, messages, takenAt, risks: risksOfUndo(config, consumers) };
}

/**
 * Finds the stream that captured the subject until Jetlab deleted it. Skips the names of the `present` streams, because
 * an undo does not replace an existing stream.
 */
export async function deletedStreamOn(
  past: Past | undefined,
  subject: string,
  present: readonly { name: string; subjects?: readonly string[] | null | undefined }[],
): Promise<PublishCase['deleted']> {
  const deleted = ((await past?.snapshots?.()) ?? [])
    .filter(({ stream, before }) => before.endsWith('deleted') && !present.some(({ name }) => name === stream))
    .toSorted((a, b) => b.takenAt - a.takenAt);
  for (const snapshot of deleted.slice(0, MAX_READ)) {
    const config = await configOf(past, snapshot);
    const own = config.subjects ?? [];
    if (!own.some((one) => subjectMatches(subject, one))) continue;
    const other = present.find(({ subjects }) => subjects?.some((a) => own.some((b) => subjectsCollide(a, b))));
    return { ...undoOf(snapshot, config), stream: snapshot.stream, ...(other && { overlaps: other.name }) };
  }
  return undefined;
}

/** The texts of the error about a missing stream, in the words of buckets if the name is that of a bucket's stream. */
function describeMissing(error: JetlabError, stream: string): { message: string; help: string } {
  const [, prefix, bucket] = /^(KV|OBJ)_(.+)$/.exec(stream) ?? [];
  if (bucket === undefined) return error;
  const kind = prefix === 'KV' ? 'key-value bucket' : 'object store';
  return {
    message: `There is no ${kind} ${bucket}: the servers have no stream ${stream} (10059).`,
    help: `Look at the list of ${kind}s. Names are case-sensitive.`,
  };
}

/** Extends the error about a missing stream or bucket with the time of its deletion, and the command that undoes it. */
export async function withDeletion(
  error: JetlabError,
  sources: Pick<Sources, 'target' | 'past'>,
  asked: string,
): Promise<JetlabError> {
  const names = [asked, `KV_${asked}`, `OBJ_${asked}`];
  const [snapshot, changes] = await Promise.all([
    snapshotOfDeleted(sources, names),
    Promise.all(names.map((stream) => optional(recentChanges(sources.past, { stream }), null))),
  ]);
  const deletion = changes.flat().find((change) => change?.isStreamDeletion);
  const now = Date.now();
  const seen = deletion ? ` Jetlab saw its deletion ${formatUptime(now - deletion.at)} ago.` : '';
  const { message, help } = describeMissing(error, asked);
  const withoutUndo = deletion ? help : `${help} ${IF_IT_EXISTED}`;
  const undo = snapshot && undoRemedy(snapshot, now);
  return JetlabError.fromData({
    ...error.toData(),
    message: `${message}${seen}`,
    help: undo ? `${undo.text}${undo.command ? `: \`jetlab undo ${snapshot.id}\`` : ''}.` : withoutUndo,
  });
}
