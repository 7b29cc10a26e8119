import { clientUrls } from '#features/cluster/model/client-urls.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import type { World } from '#renderer/state/world.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { copyText } from '#renderer/ui/copy-text.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { defineAction } from '../action.ts';
import { confirmLoss, confirmStop } from './confirm-stop.tsx';

const LoseAllDialog = lazyPart(async () => (await import('./LoseAllDialog.tsx')).LoseAllDialog);

const isRunning = (world: World) => world.lab?.nodes.some((node) => node.state.at !== 'stopped') ?? false;

export const startAll = defineAction({
  id: 'lab.start',
  icon: 'play',
  kind: 'plain',
  title: () => 'Start all nodes',
  cli: () => 'jetlab up',
  available: (_, world) => {
    if (!world.lab) return 'The state of the cluster is not known yet.';
    const down = world.lab.nodes.some((node) => node.state.at === 'stopped' || node.state.at === 'crashed');
    return down || 'All nodes are running.';
  },
  run: (_, { host }) => host.call('lab.start', null),
});

export const stopAll = defineAction({
  id: 'lab.stop',
  icon: 'power',
  kind: 'plain',
  title: () => 'Stop all nodes',
  detail: (_, world) =>
    world.lab?.persistence === 'ephemeral' ? 'asks first: deletes the ephemeral data' : 'stored data is kept',
  available: (_, world) => isRunning(world) || 'No node is running.',
  run(_, { host, world }) {
    if (world.lab?.persistence !== 'ephemeral' || !world.streams?.length)
      return confirmStop(host, { title: 'Stop all nodes' }, () => host.call('lab.stop', null));
    openDialog((close) => (
      <LoseAllDialog
        title="Stop all nodes"
        word="stop"
        confirmLabel="Stop all nodes"
        streams={world.streams ?? []}
        after="The cluster is ephemeral: its data is deleted when it stops."
        run={() => host.call('lab.stop', null)}
        onClose={close}
      />
    ));
  },
});

export const resetLab = defineAction({
  id: 'lab.reset',
  icon: 'trash',
  kind: 'hold',
  cli: () => 'jetlab reset --confirm reset',
  title: () => 'Reset the lab to empty',
  detail: () => 'deletes all streams and consumers',
  available: (_, world) => world.lab !== undefined || 'The state of the cluster is not known yet.',
  run(_, { host, world }) {
    openDialog((close) => (
      <LoseAllDialog
        title="Reset the lab to empty"
        word="reset"
        confirmLabel="Reset the lab"
        streams={world.streams ?? []}
        after="Jetlab deletes the stored data of all nodes and starts the cluster again. The timeline is kept."
        run={(confirm) => host.call('lab.reset', { confirm })}
        onClose={close}
      />
    ));
  },
});

export const makeEphemeral = defineAction({
  id: 'lab.ephemeral',
  icon: 'tolerant',
  kind: 'plain',
  title: () => 'Make the cluster ephemeral',
  detail: () => 'restarts without data; the persistent data is kept for later',
  available: (_, world) => world.lab?.persistence === 'persistent' || 'The cluster is ephemeral.',
  async run(_, { host }) {
    const loss = await host.call('lab.restartLoss', { stops: 'all' });
    const change = () => host.call('lab.setPersistence', { persistence: 'ephemeral', acceptsLoss: loss !== null });
    if (loss === null) await change();
    else confirmLoss('Make the cluster ephemeral', loss, change);
  },
});

export const makePersistent = defineAction({
  id: 'lab.persistent',
  icon: 'lock',
  kind: 'plain',
  title: () => 'Make the cluster persistent',
  detail: () => 'restarts with the persistent data, deletes the ephemeral data',
  available: (_, world) => world.lab?.persistence === 'ephemeral' || 'The cluster is persistent.',
  run(_, { host, world }) {
    const change = () => host.call('lab.setPersistence', { persistence: 'persistent' });
    if (!world.streams?.length) return change();
    openDialog((close) => (
      <LoseAllDialog
        title="Make the cluster persistent"
        word="persistent"
        confirmLabel="Make persistent"
        streams={world.streams ?? []}
        after="Jetlab deletes the ephemeral data and starts the cluster again with the persistent streams."
        run={change}
        onClose={close}
      />
    ));
  },
});

export const copyUrls = defineAction({
  id: 'lab.copyUrls',
  worksInPast: true,
  icon: 'copy',
  kind: 'plain',
  title: () => 'Copy the URL list',
  detail: (_, world) => (world.lab ? clientUrls(world.lab).join(',') : ''),
  available: (_, world) => world.lab !== undefined || 'The ports are not known yet.',
  async run(_, { world }) {
    if (!world.lab) return;
    const urls = clientUrls(world.lab).join(',');
    if (await copyText(urls)) announce(`Copied ${urls}`);
    else toast({ tone: 'late', title: 'The clipboard is not available', text: urls });
  },
});
