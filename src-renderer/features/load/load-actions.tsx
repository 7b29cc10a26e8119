import { isBucketStream } from '#basics/nats/bucket-stream.ts';
import { shellWord } from '#basics/text/shell-word.ts';
import { takesLoad } from '#features/load/model/takes-load.ts';
import { defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { isLoadActive } from '#renderer/state/load.ts';
import type { World } from '#renderer/state/world.ts';
import { count } from '#renderer/ui/figures.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';

const LoadDialog = lazyPart(async () => (await import('./LoadDialog.tsx')).LoadDialog);

/** The stream for the load; `null` lets the user choose in the dialog. */
export interface OnLoad {
  stream: string | null;
}

const isActive = (world: World) => isLoadActive(world.load);

export const startLoad = defineAction<OnLoad>({
  id: 'load.start',
  icon: 'play',
  kind: 'plain',
  label: 'Load',
  title: ({ stream }) => (stream === null ? 'Put load on a stream' : `Put load on ${stream}`),
  detail: () => 'publishes at a fixed rate, counts acks and gaps',
  cli: ({ stream }) => `jetlab load ${shellWord(stream ?? 'STREAM')}`,
  available({ stream }, world) {
    if (isActive(world) && world.load?.at !== 'idle') return `Load is already running on ${world.load?.plan.stream}.`;
    if (stream !== null && !takesLoad(stream))
      return `${stream} stores the data of ${isBucketStream(stream) ? 'a bucket' : 'MQTT clients'}, and load would write into it. Choose another stream.`;
    return loadable(world).length > 0 || 'Create a stream first.';
  },
  run: ({ stream }, { host }) => openDialog((close) => <LoadDialog stream={stream} host={host} onClose={close} />),
});

export const stopLoad = defineAction({
  id: 'load.stop',
  icon: 'stop',
  kind: 'plain',
  label: 'Stop load',
  title: () => 'Stop load',
  detail: (_, world) => onWhat(world),
  available: (_, world) => isActive(world) || 'No load is running.',
  run: (_, { host }) => host.call('load.stop', null),
});

export const pauseLoad = defineAction({
  id: 'load.pause',
  icon: 'pause',
  kind: 'plain',
  label: 'Pause load',
  title: () => 'Pause load',
  detail: (_, world) => onWhat(world),
  available: (_, world) => world.load?.at === 'running' || 'No load is running.',
  run: (_, { host }) => host.call('load.pause', null),
});

export const resumeLoad = defineAction({
  id: 'load.resume',
  icon: 'play',
  kind: 'plain',
  label: 'Resume load',
  title: () => 'Resume load',
  detail: (_, world) => onWhat(world),
  available: (_, world) => world.load?.at === 'paused' || 'Load is not paused.',
  run: (_, { host }) => host.call('load.resume', null),
});

/** Returns the command palette's rows for starting, pausing and stopping the load. */
export function loadOffers(world: World): Offer[] {
  return [
    ...[stopLoad, pauseLoad, resumeLoad].flatMap((action) => offer(action, null, world, { words: 'publish' })),
    ...offer(startLoad, { stream: null }, world, { words: 'publish start' }),
    ...loadable(world).flatMap(({ name }) =>
      offer(startLoad, { stream: name }, world, { words: 'publish start', onlyWhenSought: true }),
    ),
  ];
}

function loadable(world: World) {
  return (world.streams ?? []).filter(({ name }) => takesLoad(name));
}

function onWhat(world: World): string {
  return world.load && world.load.at !== 'idle'
    ? `${world.load.plan.stream}, ${count(world.load.plan.rate)} msg/s`
    : '';
}
