import type { OutputOf } from '#features/contracts.ts';
import { describeRepeats, EXPIRE_AT_ONCE } from '#features/stream/model/restored.ts';
import { counted } from '#renderer/ui/figures.ts';
import { toast } from '#renderer/ui/toasts.ts';

/** Tells the user what an undo has restored. */
export function toastRestored({ stream, messages, mayExpire, repeats }: OutputOf<'snapshot.undo'>): void {
  const text = [
    `It has ${counted(messages, 'message')}.`,
    ...(mayExpire ? [EXPIRE_AT_ONCE] : []),
    ...describeRepeats(repeats),
  ].join(' ');
  toast({ tone: 'plain', icon: 'restart', title: `${stream} restored`, text });
}
