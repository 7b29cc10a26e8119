import { isJetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { whenTopic } from '#platform/protocol/when-topic.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { SNAPSHOTS, streamOrBucketPath } from '#renderer/state/paths.ts';
import { navigate, navigateLater } from '#renderer/state/route.ts';
import { counted } from '#renderer/ui/figures.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { toastRestored } from './toast-restored.ts';

const UndoDialog = lazyPart(async () => (await import('./UndoDialog.tsx')).UndoDialog);
const LISTED_MS = 10_000;

interface UndoToast {
  host: HostClient;
  /** The toast's title, such as "ORDERS deleted". */
  title: string;
  snapshot: string;
  messages: number | null;
}

/**
 * Shows a toast that reports a deletion or purge and has an Undo button. After the toast is gone, the user can still
 * undo it on the Undo screen for a week.
 */
export function undoToast({ host, title, snapshot, messages }: UndoToast): void {
  toast({
    tone: 'plain',
    icon: 'trash',
    title,
    text: `You can restore ${messages === null ? 'its messages' : counted(messages, 'message')} for a week.`,
    action: { label: 'Undo', run: () => void undo(host, snapshot) },
  });
}

/** Restores a snapshot. Asks first if a stream has its name, as after a purge, or if it breaks a mirror or source. */
export async function restoreSnapshot(host: HostClient, id: string): Promise<void> {
  const go = navigateLater();
  const { snapshots } = await whenTopic(host, 'snapshot.list', null, LISTED_MS, 'the snapshots', () => true);
  const snapshot = snapshots.find((one) => one.id === id);
  if (snapshot !== undefined) {
    const [isTaken, copies] = await Promise.all([
      host.call('stream.get', { name: snapshot.stream }).then(
        () => true,
        (error: unknown) => !isJetlabError(error, 'stream-not-found'),
      ),
      host.call('stream.brokenCopies', { from: { snapshot: id }, name: null }),
    ]);
    if (isTaken || copies.length > 0)
      return openDialog((close) => <UndoDialog {...{ snapshot, isTaken, copies, host }} onClose={close} />);
  }
  const back = await host.call('snapshot.undo', { id, as: null, replace: false });
  toastRestored(back);
  go(streamOrBucketPath(back.stream));
}

async function undo(host: HostClient, id: string): Promise<void> {
  try {
    await restoreSnapshot(host, id);
  } catch (thrown) {
    const { message, help } = toErrorData(thrown, 'snapshot.undo');
    toast({
      tone: 'down',
      icon: 'error',
      title: message,
      text: help,
      action: { label: 'Show all snapshots', run: () => navigate(SNAPSHOTS) },
    });
  }
}
