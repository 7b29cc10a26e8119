import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { runInThread } from '#platform/worker-thread.ts';
import type { CaseAbout } from '../../model/case.ts';

/**
 * A task for the worker thread: to read a case file, or to unpack it (`open`). The case is unpacked into a new folder
 * below `root`, the default workspace.
 */
export type CaseTask = { kind: 'read'; path: string } | { kind: 'open'; path: string; root: string };

export interface CaseResults {
  read: CaseAbout;
  open: { folder: string; workspace: string };
}

export type CaseOutcome<Task extends CaseTask> =
  | { ok: true; result: CaseResults[Task['kind']] }
  | { ok: false; error: ErrorData };

/** The heap limit of the worker thread. The unpacked files are buffers, which do not count towards it. */
const MAX_MEMORY_MB = 1_024;

/**
 * Reads or unpacks a case in a worker thread, because a large one would block the host for seconds.
 *
 * @throws JetlabError `case-file-unreadable`, `file-unreadable`, `file-unwritable`
 */
export async function runCaseTask<Task extends CaseTask>(
  entry: string,
  task: Task,
): Promise<CaseResults[Task['kind']]> {
  const outcome = await runInThread<CaseOutcome<Task>>({ entry, data: task, maxMemoryMb: MAX_MEMORY_MB });
  if (!outcome.ok) throw JetlabError.fromData(outcome.error);
  return outcome.result;
}
