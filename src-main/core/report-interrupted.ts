import { basename } from 'node:path';
import type { SwapOutcome } from '#features/lab-state/service/replace.ts';
import { settleRestore } from '#features/stream/service/snapshot/interrupted-restore.ts';
import { formatInterrupted, formatUnknownResult } from '#features/timeline/service/format-attempt.ts';
import type { Recorder } from '#features/timeline/service/recorder.ts';
import type { Journal, JournalEntry } from '#platform/workspace/journal.ts';
import type { OpenedLab } from './open-lab.ts';

/**
 * The actions that replace the nodes' stored data. Such a replacement has a journal of its own, which shows whether it
 * finished.
 */
const REPLACING: ReadonlySet<string> = new Set(['lab.resize', 'labState.restore', 'labState.make']);

/**
 * Tells the user which operations an earlier process did not finish, and corrects their events on the timeline. An
 * operation stays in the journal until the lab is ready or the user dismisses its notice, so it is reported again if
 * this process is killed too.
 *
 * @param swap how this start handled an interrupted replacement of the nodes' data, such as a resize of the lab
 */
export function reportInterrupted(journal: Journal, { lab, recorder }: OpenedLab, swap: SwapOutcome): void {
  const ofReplacements = new Set<string>();
  const post = (entry: JournalEntry): void => {
    const { notices } = lab.status;
    const dismissed = () => entry.operation.restore === undefined && entry[Symbol.dispose]();
    // The notice about an interrupted replacement of the nodes' data has the fixed id `change-interrupted`, so that the
    // next successful replacement can dismiss it.
    const id = ofReplacements.has(entry.path) ? 'change-interrupted' : entry.operation.noticeId;
    notices.post(id ?? `interrupted-${basename(entry.path, '.json')}`, entry.notice, dismissed);
    lab.status.publish();
  };
  for (const entry of journal.recover()) {
    if (REPLACING.has(entry.operation.event?.kind ?? '')) ofReplacements.add(entry.path);
    const isReported = swap === 'reported' && ofReplacements.has(entry.path);
    correctEvent(entry, recorder, swap);
    if (isReported) entry[Symbol.dispose]();
    else post(entry);
  }
  lab.beforeReady(async () => {
    for (const entry of journal.recover()) {
      const { restore, connection } = entry.operation;
      if (restore !== undefined && connection === null) {
        // Skips the entry while the lab is ephemeral: the restored stream is in the persistent stores, which such a lab
        // does not open.
        if (restore.persistence === 'persistent' && lab.status.persistence === 'ephemeral') continue;
        entry.update({ notice: await settleRestore(lab, restore) });
      }
      post(entry);
      entry[Symbol.dispose]();
    }
  });
}

function correctEvent(entry: JournalEntry, recorder: Recorder, swap: SwapOutcome): void {
  const { event } = entry.operation;
  if (event === undefined) return;
  const isReplacing = REPLACING.has(event.kind);
  const isFinished = isReplacing && swap === 'finished';
  const unfinished = isReplacing ? 'The lab is as it was before. You can try again.' : formatUnknownResult(event.kind);
  const result = isFinished ? 'The next start has finished it.' : unfinished;
  // Checks the kind too, because if the database was lost, the id may now belong to another event.
  if (recorder.get(event.id)?.kind === event.kind) {
    const text = `${isFinished ? event.done.text : event.started} Jetlab stopped before this ended. ${result}`;
    const title = isFinished ? event.done.title : `${event.attempt}: interrupted`;
    recorder.change(event.id, { title, text, severity: isFinished ? 'info' : 'late' });
  }
  const notice = `${formatInterrupted(event.attempt)} ${isFinished ? 'It has now finished that.' : result}`;
  entry.update({ notice, event: undefined });
}
