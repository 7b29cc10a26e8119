import type { HostClient } from '#renderer/host/index.ts';
import { toast } from '#renderer/ui/toasts.ts';
import { saver } from './design-saver.ts';
import { useDesign } from './design-state.ts';
import { keptText } from './kept-text.ts';

/**
 * Opens a design of the workspace unless it is open. Restores changes that were left unsaved.
 *
 * @param isWanted asked when the file has been read; with `false`, nothing is opened
 */
export async function openDesign(host: HostClient, id: string, isWanted = () => true): Promise<void> {
  if (useDesign.getState().id === id) return;
  await saver.flush();
  const { text, version } = await host.call('design.read', { id });
  if (!isWanted()) return;
  const kept = keptText(id, text);
  // If the file has changed since the backup, the save is refused, and the user decides.
  saver.watch(host, id, text, kept?.base ?? version);
  useDesign.getState().open(id, text);
  if (kept !== null) restore(kept.text);
}

/** Restores the backed-up text as an edit, so that the user can undo it. */
function restore(kept: string): void {
  useDesign.getState().type(kept);
  toast({
    tone: 'plain',
    icon: 'file',
    title: 'Unsaved changes restored',
    text: 'Jetlab had not saved your last changes. To return to the saved file, press Undo.',
  });
}
