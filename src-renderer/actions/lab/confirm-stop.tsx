import { toErrorData } from '#domain/to-error-data.ts';
import { describeMemoryLoss, type Stops } from '#features/stream/model/memory-loss.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import type { World } from '#renderer/state/world.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';

const ConfirmDialog = lazyPart(async () => (await import('#renderer/ui/ConfirmDialog.tsx')).ConfirmDialog);

/**
 * Runs an action that stops servers, and asks for confirmation first if memory streams would lose their messages.
 * `stops` says how the servers stop; by default all at once.
 */
export async function confirmStop(
  world: World,
  { title, cause = 'This stops the lab', stops = 'all' }: { title: string; cause?: string; stops?: Stops },
  run: () => Promise<unknown>,
): Promise<void> {
  const loss = world.lab && describeMemoryLoss(world.streams ?? [], world.lab, stops);
  if (!loss) return void (await run());
  openDialog((close) => (
    <ConfirmDialog
      title={title}
      word="stop"
      confirmLabel={title}
      onConfirm={run}
      explain={(thrown) => toErrorData(thrown, title)}
      onClose={close}
    >
      <p>
        {cause}, which {loss}. You cannot undo this.
      </p>
    </ConfirmDialog>
  ));
}
