import { shellWord } from '#basics/text/shell-word.ts';
import type { ObjectEntry } from '#features/object/model/object.ts';
import { contextMenu, copyCommand, defineAction, menuEntry, type ActionTools } from '#renderer/actions/index.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import type { MenuGroup } from '#renderer/ui/Menu.tsx';
import { chooseDestination } from '#renderer/ui/save-file.ts';

const CopyObjectDialog = lazyPart(async () => (await import('./CopyObjectDialog.tsx')).CopyObjectDialog);
const EditObjectDialog = lazyPart(async () => (await import('./EditObjectDialog.tsx')).EditObjectDialog);

interface OnObject {
  bucket: string;
  entry: ObjectEntry;
  isSealed: boolean;
}

/** Saves an object as a file. The list of transfers shows how that goes. */
export async function saveObject(host: HostClient, bucket: string, name: string): Promise<void> {
  const to = await chooseDestination(name.split('/').at(-1) || name);
  if (to === null) return;
  const [, directory = null, fileName = null] = /^(.*[\\/])(.+)$/s.exec(to.path ?? '') ?? [];
  await host.call('object.save', { bucket, name, directory, fileName, replaces: to.replaces });
}

const changes = { kind: 'plain', available: ({ isSealed }: OnObject) => !isSealed || 'The bucket is sealed.' } as const;

const download = defineAction<OnObject>({
  id: 'object.save',
  icon: 'download',
  kind: 'plain',
  reads: true,
  title: () => 'Download',
  run: ({ bucket, entry }, { host }) => saveObject(host, bucket, entry.name),
});

const copyAs = (as: 'copy' | 'link', title: string) =>
  defineAction<OnObject>({
    id: `object.${as}`,
    icon: as,
    kind: 'plain',
    title: () => title,
    run: ({ bucket, entry }) =>
      openDialog((close) => <CopyObjectDialog bucket={bucket} entry={entry} as={as} onClose={close} />),
  });

const actions = [
  defineAction<OnObject>({
    ...changes,
    id: 'object.edit',
    icon: 'edit',
    title: () => 'Rename or edit',
    run: ({ bucket, entry }) =>
      openDialog((close) => <EditObjectDialog bucket={bucket} entry={entry} onClose={close} />),
  }),
  copyAs('copy', 'Copy to'),
  copyAs('link', 'Create link'),
  defineAction<OnObject>({
    id: 'object.copyCli',
    icon: 'terminal',
    kind: 'plain',
    reads: true,
    title: () => 'Copy as command',
    run: ({ bucket, entry }, { world }) =>
      copyCommand(world, `nats object get ${shellWord(bucket)} ${shellWord(entry.name)}`),
  }),
];

const remove = defineAction<OnObject>({
  ...changes,
  id: 'object.remove',
  icon: 'trash',
  title: () => 'Delete',
  run: ({ bucket, entry: { name, revision } }, { host }) => host.call('object.remove', { bucket, name, revision }),
});

/** The menu of one object. Download has a button of its own. */
export function objectMenu(context: OnObject, tools: ActionTools): MenuGroup[] {
  const removal = menuEntry(remove, context, tools);
  return [
    { entries: actions.map((action) => menuEntry(action, context, tools)) },
    { entries: [{ ...removal, detail: removal.detail ?? 'you can undo this' }] },
  ];
}

export const objectContextMenu = (context: OnObject) =>
  contextMenu(`Actions of ${context.entry.name}`, (tools) => [
    { entries: [menuEntry(download, context, tools)] },
    ...objectMenu(context, tools),
  ]);
