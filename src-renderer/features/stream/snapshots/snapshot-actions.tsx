import type { Snapshot } from '#features/stream/model/snapshot.ts';
import { defineAction } from '#renderer/actions/index.ts';
import { counted } from '#renderer/ui/figures.ts';
import { restoreSnapshot } from './undo.tsx';

type OnSnapshot = Pick<Snapshot, 'id' | 'stream' | 'messages' | 'before'>;

export const undoSnapshot = defineAction<OnSnapshot>({
  id: 'snapshot.undo',
  icon: 'restart',
  kind: 'plain',
  label: 'Undo',
  title: ({ stream, before }) => `Undo: ${stream} ${before}`,
  detail: ({ messages }) => `restores ${counted(messages, 'message')}`,
  run: ({ id }, { host }) => restoreSnapshot(host, id),
});

export const forgetSnapshot = defineAction<OnSnapshot>({
  id: 'snapshot.forget',
  icon: 'trash',
  kind: 'hold',
  label: 'Delete',
  title: ({ stream, before }) => `Delete the snapshot of ${stream} (${before})`,
  detail: () => 'you can then no longer restore it',
  run: ({ id }, { host }) => host.call('snapshot.forget', { id }),
});
