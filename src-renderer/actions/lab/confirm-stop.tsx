import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { Stops } from '#features/cluster/model/memory-loss.ts';
import type { Host } from '#features/contracts.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';

const ConfirmDialog = lazyPart(async () => (await import('#renderer/ui/ConfirmDialog.tsx')).ConfirmDialog);

/**
 * Runs an action that stops servers, and asks for confirmation first if memory streams would lose their messages.
 * `stops` says how the servers stop; by default all at once.
 */
export async function confirmStop(
  host: Pick<Host, 'call'>,
  { title, cause = 'This stops the lab', stops = 'all' }: { title: string; cause?: string; stops?: Stops },
  run: () => Promise<unknown>,
): Promise<void> {
  const loss = await host.call('lab.memoryLoss', { stops });
  if (loss === null) await run();
  else confirmLoss(title, `${cause}, which ${loss}.`, run);
}

/** Names a loss of data in memory, and runs the action if the user accepts it. */
export function confirmLoss(title: string, loss: string, run: () => Promise<unknown>): void {
  openDialog((close) => (
    <ConfirmDialog
      title={title}
      word="stop"
      confirmLabel={title}
      onConfirm={run}
      explain={(thrown) => toErrorData(thrown, title)}
      onClose={close}
    >
      <p>{loss} You cannot undo this.</p>
    </ConfirmDialog>
  ));
}
