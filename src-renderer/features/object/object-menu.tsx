import { shellWord } from '#basics/text/shell-word.ts';
import type { ObjectEntry } from '#features/object/model/object.ts';
import { copyCommand } from '#renderer/actions/index.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { worldOf } from '#renderer/state/world.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import type { MenuGroup } from '#renderer/ui/Menu.tsx';

const CopyObjectDialog = lazyPart(async () => (await import('./CopyObjectDialog.tsx')).CopyObjectDialog);
const EditObjectDialog = lazyPart(async () => (await import('./EditObjectDialog.tsx')).EditObjectDialog);

interface ObjectMenuContext {
  host: HostClient;
  bucket: string;
  entry: ObjectEntry;
  isSealed: boolean;
}

/** Returns the menu entries for one object. Download is not among them. */
export function objectMenu({ host, bucket, entry, isSealed }: ObjectMenuContext): MenuGroup[] {
  const { name, revision } = entry;
  return [
    {
      entries: [
        {
          id: 'edit',
          label: 'Rename or edit',
          icon: 'edit',
          isDisabled: isSealed,
          onSelect: () => openDialog((close) => <EditObjectDialog bucket={bucket} entry={entry} onClose={close} />),
        },
        {
          id: 'copy',
          label: 'Copy to',
          icon: 'copy',
          onSelect: () =>
            openDialog((close) => <CopyObjectDialog bucket={bucket} entry={entry} as="copy" onClose={close} />),
        },
        {
          id: 'link',
          label: 'Create link',
          icon: 'link',
          onSelect: () =>
            openDialog((close) => <CopyObjectDialog bucket={bucket} entry={entry} as="link" onClose={close} />),
        },
        {
          id: 'cli',
          label: 'Copy as command',
          icon: 'terminal',
          onSelect: () =>
            void copyCommand(worldOf(host).current(), `nats object get ${shellWord(bucket)} ${shellWord(name)}`),
        },
      ],
    },
    {
      entries: [
        {
          id: 'remove',
          label: 'Delete',
          icon: 'trash',
          detail: 'you can undo this',
          isDisabled: isSealed,
          onSelect: () => void callOrToast('object.remove', host.call('object.remove', { bucket, name, revision })),
        },
      ],
    },
  ];
}
