import type { Snapshot } from '#features/stream/model/snapshot.ts';
import { defineAction } from '#renderer/actions/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { streamPath } from '#renderer/state/paths.ts';
import { navigate } from '#renderer/state/route.ts';
import { counted } from '#renderer/ui/figures.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import { toastRestored } from './undo-toast.ts';

const UndoDialog = lazyPart(async () => (await import('./UndoDialog.tsx')).UndoDialog);

type OnSnapshot = Pick<Snapshot, 'id' | 'stream' | 'messages' | 'before'>;

export const undoSnapshot = defineAction<OnSnapshot>({
  id: 'snapshot.undo',
  icon: 'restart',
  kind: 'plain',
  label: 'Undo',
  title: ({ stream, before }) => `Undo: ${stream} ${before}`,
  detail: ({ messages }) => `restores ${counted(messages, 'message')}`,
  async run(snapshot, { host, world }) {
    const exists = world.streams?.some((stream) => stream.name === snapshot.stream) ?? false;
    if (exists) {
      openDialog((close) => <UndoDialog snapshot={snapshot} host={host} onClose={close} />);
      return;
    }
    const back = await host.call('snapshot.undo', { id: snapshot.id, as: null, replace: false });
    toastRestored(back);
    navigate(streamPath(back.stream));
  },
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
