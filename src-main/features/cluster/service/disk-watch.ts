import { isDatabaseDamage, isDiskFull } from '#basics/errors/workspace-errors.ts';
import { hasNoSpace } from '#platform/workspace/disk-space.ts';
import type { Workspace } from '#platform/workspace/workspace.ts';
import type { LabStatus } from './lab-status.ts';

const POLL_MS = 1_000;
const NOTICE = 'disk';

/**
 * Retries the failed writes to the workspace once per second. Shows a notice while the disk is full or the database
 * fails.
 */
export function watchDisk(workspace: Workspace, status: Pick<LabStatus, 'notices' | 'publish'>): Disposable {
  const { writes, files } = workspace;
  let shown: string | null = null;
  const timer = setInterval(() => {
    writes.flush();
    const problem = describe(files.root, writes.failure);
    if (problem === shown) return;
    shown = problem;
    if (problem === null) status.notices.dismiss(NOTICE);
    else status.notices.post(NOTICE, problem);
    status.publish();
  }, POLL_MS);
  return { [Symbol.dispose]: () => clearInterval(timer) };
}

function describe(folder: string, failure: Error | null): string | null {
  if (isDiskFull(failure) || hasNoSpace(folder)) {
    return (
      `The disk of ${folder} is full. The servers cannot store messages, and Jetlab cannot save its timeline. ` +
      'Free some space, then stop and start the lab: a server that could not write does not try again by itself.'
    );
  }
  if (failure === null) return null;
  const advice = isDatabaseDamage(failure)
    ? ' End Jetlab and start it again: it then moves the damaged file aside.'
    : '';
  return `Jetlab cannot write to its database (${failure.message}), so the timeline and the history are not saved.${advice}`;
}
