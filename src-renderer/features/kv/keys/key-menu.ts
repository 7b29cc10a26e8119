import { shellWord } from '#basics/text/shell-word.ts';
import { contextMenu, copyAction, copyCommand, defineAction, menuEntry } from '#renderer/actions/index.ts';
import { toastRefusal } from '#renderer/actions/toast-refusal.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { kvPath } from '#renderer/state/paths.ts';
import { navigate } from '#renderer/state/route.ts';
import { count, counted } from '#renderer/ui/figures.ts';
import { toast } from '#renderer/ui/toasts.ts';

interface OnKey {
  bucket: string;
  key: string;
}

/**
 * Deletes a key that still has this revision. The toast offers to undo that.
 *
 * @param run runs the undo, and shows its error
 */
export async function removeKey(
  host: HostClient,
  { bucket, key, revision }: OnKey & { revision: number },
  run: (undo: () => Promise<void>) => void,
): Promise<void> {
  const deleted = await host.call('kv.delete', { bucket, key, expect: { at: 'revision', revision } });
  const undo = async (id: string) => {
    const { restored, changedSince } = await host.call('kv.undo', { undo: id });
    const text =
      changedSince.length > 0
        ? `Somebody has changed ${counted(changedSince.length, 'key')}.`
        : 'The old value is now the newest revision.';
    toast({ tone: 'plain', icon: 'restart', title: restored > 0 ? `${key} restored` : `${key} not restored`, text });
  };
  const id = deleted.undo;
  toast({
    tone: 'plain',
    icon: 'trash',
    title: `${key} deleted`,
    text: `The deletion is revision ${count(deleted.revision)}.`,
    ...(id === null ? {} : { action: { label: 'Undo', run: () => run(() => undo(id)) } }),
  });
}

const reading = [
  defineAction<OnKey>({
    id: 'kv.openKey',
    icon: 'kv',
    kind: 'plain',
    reads: true,
    title: ({ key }) => `Open ${key}`,
    run: ({ bucket, key }) => navigate(kvPath(bucket, key)),
  }),
  copyAction<OnKey>('kv.copyKey', 'key', ({ key }) => key),
  defineAction<OnKey>({
    id: 'kv.copyCli',
    icon: 'terminal',
    kind: 'plain',
    reads: true,
    title: () => 'Copy as command',
    run: ({ bucket, key }, { world }) => copyCommand(world, `nats kv get ${shellWord(bucket)} ${shellWord(key)}`),
  }),
];

const deleteKey = defineAction<OnKey>({
  id: 'kv.deleteKey',
  icon: 'trash',
  kind: 'hold',
  label: 'Delete',
  title: ({ key }) => `Delete ${key}`,
  async run({ bucket, key }, { host }) {
    const { entry } = await host.call('kv.get', { bucket, key });
    if (entry?.operation !== 'put') return void toast({ tone: 'late', title: `${key} has no value` });
    const run = (undo: () => Promise<void>) => void undo().catch((error: unknown) => toastRefusal(error, 'kv.undo'));
    await removeKey(host, { bucket, key, revision: entry.revision }, run);
  },
});

export const keyContextMenu = (context: OnKey) =>
  contextMenu(`Actions of ${context.key}`, (tools) =>
    [reading, [deleteKey]].map((actions) => ({ entries: actions.map((action) => menuEntry(action, context, tools)) })),
  );
