import { shellWord } from '#basics/text/shell-word.ts';
import type { StreamConfig } from '#features/config/model/stream/index.ts';
import { defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { ALL_CONSUMERS, NEW_STREAM, SNAPSHOTS, streamPath } from '#renderer/state/paths.ts';
import { navigate, navigateLater } from '#renderer/state/route.ts';
import type { World } from '#renderer/state/world.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { copyText } from '#renderer/ui/copy-text.ts';
import { bytes, counted } from '#renderer/ui/figures.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import { toast } from '#renderer/ui/toasts.ts';

const DeleteStreamDialog = lazyPart(async () => (await import('./dialogs/DeleteStreamDialog.tsx')).DeleteStreamDialog);
const PurgeDialog = lazyPart(async () => (await import('./dialogs/PurgeDialog.tsx')).PurgeDialog);
const SealDialog = lazyPart(async () => (await import('./dialogs/SealDialog.tsx')).SealDialog);
const BackupDialog = lazyPart(async () => (await import('./snapshots/BackupDialog.tsx')).BackupDialog);

/** The stream that an action acts on. */
export interface OnStream {
  stream: string;
}

const named = (world: World, name: string) => world.streams?.find((stream) => stream.name === name);

export const newStream = defineAction({
  id: 'stream.new',
  icon: 'plus',
  kind: 'plain',
  keys: 'Mod+Shift+S',
  label: 'New stream',
  title: () => 'New stream',
  cli: () => 'nats stream add',
  worksInPast: true,
  run: () => navigate(NEW_STREAM),
});

/** The example stream. Three replicas, so that it survives the loss of one server. */
export const ordersExample: StreamConfig = {
  name: 'ORDERS',
  subjects: ['orders.>'],
  retention: 'limits',
  storage: 'file',
  num_replicas: 3,
  max_age: 0,
  max_bytes: -1,
  allow_direct: true,
};

/** Returns the example stream with no more replicas than the lab has servers. */
function fittedExample({ lab }: World): StreamConfig {
  return { ...ordersExample, num_replicas: Math.min(3, lab?.nodes.length ?? 3) };
}

export const createOrders = defineAction({
  id: 'stream.example',
  icon: 'streams',
  kind: 'plain',
  label: 'Create ORDERS example',
  title: () => 'Create ORDERS example',
  detail: (_, world) => `orders.>, file, ${counted(fittedExample(world).num_replicas ?? 1, 'replica')}`,
  cli: () => "nats stream add ORDERS --subjects 'orders.>' --replicas 3 --defaults",
  available(_, world) {
    if (named(world, 'ORDERS')) return 'The stream ORDERS already exists.';
    return world.lab?.phase === 'ready' || 'This needs a cluster whose nodes are all running.';
  },
  async run(_, { host, world }) {
    const go = navigateLater();
    const { name, leader } = await host.call('stream.create', fittedExample(world));
    toast({
      tone: 'plain',
      icon: 'streams',
      title: `${name} created`,
      text: leader ? `Its leader is ${leader}. It now stores messages on orders.>.` : undefined,
    });
    go(streamPath(name));
  },
});

export const showStream = defineAction<OnStream>({
  id: 'stream.show',
  icon: 'streams',
  kind: 'plain',
  title: ({ stream }) => stream,
  detail: ({ stream }, world) => {
    const found = named(world, stream);
    return found ? `Stream, ${counted(found.messages, 'message')}, ${bytes(found.bytes)}` : 'Stream';
  },
  cli: ({ stream }) => `nats stream info ${shellWord(stream)}`,
  worksInPast: true,
  run: ({ stream }) => navigate(streamPath(stream)),
});

/** Opens the stream's own screen; `showStream` only selects it in the list. */
export const openStream = defineAction<OnStream>({
  id: 'stream.open',
  icon: 'arrow',
  kind: 'plain',
  label: 'Open',
  title: ({ stream }) => `Open ${stream}`,
  cli: ({ stream }) => `nats stream info ${shellWord(stream)}`,
  worksInPast: true,
  run: ({ stream }) => navigate(streamPath(stream, 'overview')),
});

export const deleteStream = defineAction<OnStream>({
  id: 'stream.remove',
  icon: 'trash',
  kind: 'hold',
  label: 'Delete',
  title: ({ stream }) => `Delete ${stream}`,
  detail: ({ stream }, world) => {
    const found = named(world, stream);
    return found ? counted(found.messages, 'message') : '';
  },
  cli: ({ stream }) => `nats stream rm ${shellWord(stream)}`,
  available: ({ stream }, world) => named(world, stream) !== undefined || `There is no stream ${stream}.`,
  run({ stream }, { host }) {
    openDialog((close) => <DeleteStreamDialog stream={stream} host={host} onClose={close} />);
  },
});

export const editStream = defineAction<OnStream>({
  id: 'stream.edit',
  icon: 'edit',
  kind: 'plain',
  label: 'Edit',
  title: ({ stream }) => `Edit ${stream}`,
  cli: ({ stream }) => `nats stream edit ${shellWord(stream)}`,
  available: ({ stream }, world) => named(world, stream) !== undefined || `There is no stream ${stream}.`,
  run: ({ stream }) => navigate(streamPath(stream, 'edit')),
});

export const purgeStream = defineAction<OnStream>({
  id: 'stream.purge',
  icon: 'trash',
  kind: 'hold',
  label: 'Purge',
  title: ({ stream }) => `Purge ${stream}`,
  detail: () => 'all messages, one subject, up to a sequence, or all except the newest',
  cli: ({ stream }) => `nats stream purge ${shellWord(stream)}`,
  available: ({ stream }, world) => named(world, stream) !== undefined || `There is no stream ${stream}.`,
  run({ stream }, { host }) {
    openDialog((close) => <PurgeDialog stream={stream} host={host} onClose={close} />);
  },
});

/**
 * Opens the purge dialog from a menu. Destructive buttons are confirmed by holding them down, which a menu entry does
 * not support. The dialog therefore asks the user to type the stream's name.
 */
export const openPurge = defineAction<OnStream>({
  id: 'stream.openPurge',
  icon: 'trash',
  kind: 'plain',
  title: () => 'Purge …',
  run({ stream }, { host }) {
    openDialog((close) => <PurgeDialog stream={stream} host={host} onClose={close} />);
  },
});

export const openSeal = defineAction<OnStream>({
  id: 'stream.openSeal',
  icon: 'lock',
  kind: 'plain',
  title: () => 'Seal …',
  run({ stream }, { host }) {
    openDialog((close) => <SealDialog stream={stream} host={host} onClose={close} />);
  },
});

/** Copies the stream's whole configuration, as the server reports it, to the clipboard as JSON. */
export const copyStreamCode = defineAction<OnStream>({
  id: 'stream.copyJson',
  icon: 'copy',
  kind: 'plain',
  reads: true,
  title: () => 'Copy configuration as JSON',
  cli: ({ stream }) => `nats stream info ${shellWord(stream)} --json`,
  worksInPast: true,
  async run({ stream }, { host }) {
    const { config } = await host.call('stream.get', { name: stream });
    const isCopied = await copyText(JSON.stringify(config, null, 2));
    announce(isCopied ? `Copied the configuration of ${stream}` : 'The clipboard is not available.');
  },
});

export const sealStream = defineAction<OnStream>({
  id: 'stream.seal',
  icon: 'lock',
  kind: 'hold',
  label: 'Seal',
  title: ({ stream }) => `Seal ${stream}`,
  detail: () => 'its messages can never change again',
  cli: ({ stream }) => `nats stream seal ${shellWord(stream)}`,
  available: ({ stream }, world) => named(world, stream) !== undefined || `There is no stream ${stream}.`,
  run({ stream }, { host }) {
    openDialog((close) => <SealDialog stream={stream} host={host} onClose={close} />);
  },
});

export const backupStream = defineAction<OnStream>({
  id: 'stream.backup',
  icon: 'download',
  kind: 'plain',
  reads: true,
  label: 'Back up',
  title: ({ stream }) => `Back up ${stream}`,
  detail: () => 'to a folder, in the format of the nats CLI',
  cli: ({ stream }) => `nats stream backup ${shellWord(stream)} ${shellWord(stream)}.backup`,
  available: ({ stream }, world) => named(world, stream) !== undefined || `There is no stream ${stream}.`,
  run({ stream }, { host }) {
    openDialog((close) => <BackupDialog stream={stream} host={host} onClose={close} />);
  },
});

export const showConsumers = defineAction({
  id: 'consumer.all',
  icon: 'users',
  kind: 'plain',
  title: () => 'Consumers of all streams',
  cli: () => 'nats consumer report',
  worksInPast: true,
  run: () => navigate(ALL_CONSUMERS),
});

export const showSnapshots = defineAction({
  id: 'snapshot.all',
  icon: 'restart',
  kind: 'plain',
  title: () => 'Restore a backup, undo a deletion or purge',
  worksInPast: true,
  run: () => navigate(SNAPSHOTS),
});

/** Returns the command palette's rows about streams. */
export function streamOffers(world: World): Offer[] {
  return [
    ...[newStream, createOrders].flatMap((action) => offer(action, null, world, { words: 'create add' })),
    ...offer(showConsumers, null, world, { group: 'places' }),
    ...offer(showSnapshots, null, world, { group: 'places', words: 'stream snapshots backups trash' }),
    ...(world.streams ?? []).flatMap(({ name }) => [
      ...[editStream, backupStream, purgeStream, sealStream].flatMap((action) =>
        offer(action, { stream: name }, world, { words: 'stream change', onlyWhenSought: true }),
      ),
      ...offer(deleteStream, { stream: name }, world, { words: 'remove', onlyWhenSought: true }),
      ...offer(showStream, { stream: name }, world, { group: 'places', words: 'stream' }),
    ]),
  ];
}
