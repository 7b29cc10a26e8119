import { shellWord } from '#basics/text/shell-word.ts';
import type { LiveSource } from '#features/message/model/live.ts';
import { defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { navigate } from '#renderer/state/route.ts';
import type { World } from '#renderer/state/world.ts';
import { useLive } from './live-store.ts';
import { sourceTitle } from './source-draft.ts';

const isUp = (world: World) => world.lab?.phase === 'ready' || world.lab?.phase === 'degraded';

/** Opens the Live screen and adds a source to its tail. */
export const tailSource = defineAction<LiveSource>({
  id: 'live.tail',
  icon: 'live',
  kind: 'plain',
  reads: true,
  label: 'Tail live',
  title: (source) => `Tail ${sourceTitle(source)} live`,
  detail: (source) =>
    source.kind === 'stream' ? 'shows new messages of the stream' : 'shows new messages on the subject',
  cli: (source) => (source.kind === 'core' ? `jetlab sub ${shellWord(source.subject)}` : null),
  available: (_, world) => isUp(world) || 'The cluster is stopped.',
  async run(source, { host }) {
    const { id, sources, opened, set } = useLive.getState();
    if (id === null) opened((await host.call('live.open', { sources: [source], watchReplies: false })).id, [source]);
    else {
      await host.call('live.addSource', { id, source });
      set({ sources: [...sources, source] });
    }
    navigate('/live');
  },
});

/** Returns the command palette's rows that start a live tail. */
export function liveOffers(world: World): Offer[] {
  const all: LiveSource[] = [
    { kind: 'core', subject: '>', queue: null },
    ...(world.streams ?? []).map((stream): LiveSource => ({
      kind: 'stream',
      stream: stream.name,
      subject: null,
      start: 'new',
    })),
  ];
  return all.flatMap((source) =>
    offer(tailSource, source, world, { words: 'subscribe follow live', onlyWhenSought: true }),
  );
}
