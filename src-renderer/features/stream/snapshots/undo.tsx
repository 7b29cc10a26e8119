import { toErrorData } from '#domain/to-error-data.ts';
import type { OutputOf } from '#features/contracts.ts';
import { describeRepeats, EXPIRE_AT_ONCE } from '#features/stream/model/restored.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { SNAPSHOTS, streamPath } from '#renderer/state/paths.ts';
import { navigate } from '#renderer/state/route.ts';
import { counted } from '#renderer/ui/figures.ts';
import { toast } from '#renderer/ui/toasts.ts';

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

/** Tells the user what an undo has restored. */
export function toastRestored({ stream, messages, mayExpire, repeats }: OutputOf<'snapshot.undo'>): void {
  const text = [
    `It has ${counted(messages, 'message')}.`,
    ...(mayExpire ? [EXPIRE_AT_ONCE] : []),
    ...describeRepeats(repeats),
  ].join(' ');
  toast({ tone: 'plain', icon: 'restart', title: `${stream} restored`, text });
}

async function undo(host: HostClient, id: string): Promise<void> {
  try {
    const back = await host.call('snapshot.undo', { id, as: null, replace: false });
    toastRestored(back);
    navigate(streamPath(back.stream));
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
