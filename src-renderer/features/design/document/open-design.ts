import type { HostClient } from '#renderer/host/index.ts';
import { toast } from '#renderer/ui/toasts.ts';
import { saver } from './design-saver.ts';
import { useDesign } from './design-state.ts';
import { forgetKept, keptText } from './kept-text.ts';

/**
 * Opens a design of the workspace unless it is open. Restores changes that a crash left unsaved.
 *
 * @param isWanted asked when the file has been read; with `false`, nothing is opened
 */
export async function openDesign(host: HostClient, id: string, isWanted = () => true): Promise<void> {
  if (useDesign.getState().id === id) return;
  await saver.flush();
  const { text, version } = await host.call('design.read', { id });
  if (!isWanted()) return;
  saver.watch(host, id, text, version);
  useDesign.getState().open(id, text);
  const kept = keptText(id, version, text);
  if (kept !== null) restore(id, kept);
}

/** Restores the backed-up text as an edit, so that the user can undo it. */
function restore(id: string, kept: string): void {
  useDesign.getState().type(kept);
  forgetKept(id);
  toast({
    tone: 'plain',
    icon: 'file',
    title: 'Unsaved changes restored',
    text: 'The window closed before Jetlab saved your last changes. To return to the saved file, press Undo.',
  });
}
