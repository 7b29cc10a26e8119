import { JetlabError } from '#domain/errors.ts';
import { subjectMatches } from '#domain/subject/subject.ts';
import { formatUptime } from '#domain/text/elapsed.ts';
import type { PublishCase } from '../model/publish/case.ts';
import { describeUndo, type UndoSnapshot } from '../model/undo-snapshot.ts';
import { recentChanges } from './changes/recent-changes.ts';
import type { Past } from './past.ts';
import { optional } from './servers.ts';

/** The maximum number of snapshots whose subjects Jetlab reads from disk. */
const MAX_READ = 50;

/** Returns the newest snapshot from before a deletion of one of these streams. */
export async function snapshotOfDeleted(past: Past | undefined, names: string[]): Promise<UndoSnapshot | undefined> {
  const [newest] = ((await past?.snapshots?.()) ?? [])
    .filter(({ stream, before }) => names.includes(stream) && before.endsWith('deleted'))
    .toSorted((a, b) => b.takenAt - a.takenAt);
  return newest && { id: newest.id, messages: newest.messages, takenAt: newest.takenAt };
}

/**
 * Finds the stream that captured the subject until Jetlab deleted it. Skips the names in `present`, because an undo
 * does not replace an existing stream.
 */
export async function deletedStreamOn(
  past: Past | undefined,
  subject: string,
  present: readonly string[],
): Promise<PublishCase['deleted']> {
  const deleted = ((await past?.snapshots?.()) ?? [])
    .filter(({ stream, before }) => before.endsWith('deleted') && !present.includes(stream))
    .toSorted((a, b) => b.takenAt - a.takenAt);
  for (const { id, stream, messages, takenAt } of deleted.slice(0, MAX_READ)) {
    const subjects = await past?.subjectsOfSnapshot?.(id).catch(() => []);
    if (subjects?.some((own) => subjectMatches(subject, own))) return { id, stream, messages, takenAt };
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
export async function withDeletion(error: JetlabError, past: Past | undefined, asked: string): Promise<JetlabError> {
  const names = [asked, `KV_${asked}`, `OBJ_${asked}`];
  const [snapshot, changes] = await Promise.all([
    snapshotOfDeleted(past, names),
    Promise.all(names.map((stream) => optional(recentChanges(past, { stream }), null))),
  ]);
  const deletion = changes.flat().find((change) => change?.isStreamDeletion);
  const now = Date.now();
  const seen = deletion ? ` Jetlab saw its deletion ${formatUptime(now - deletion.at)} ago.` : '';
  const { message, help } = describeMissing(error, asked);
  return JetlabError.fromData({
    ...error.toData(),
    message: `${message}${seen}`,
    help: snapshot ? `${describeUndo(snapshot, now)}: \`jetlab undo ${snapshot.id}\`.` : help,
  });
}
