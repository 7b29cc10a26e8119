import { shellWord } from '#basics/text/shell-word.ts';
import { textQuery } from '#features/message/model/text-query.ts';
import { defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { streamPath } from '#renderer/state/paths.ts';
import { navigate } from '#renderer/state/route.ts';
import type { World } from '#renderer/state/world.ts';
import { counted } from '#renderer/ui/figures.ts';
import { toast } from '#renderer/ui/toasts.ts';

interface OnStream {
  stream: string;
}

export const showMessages = defineAction<OnStream>({
  id: 'message.browse',
  icon: 'streams',
  kind: 'plain',
  title: ({ stream }) => `Messages of ${stream}`,
  detail: ({ stream }, world) => {
    const found = world.streams?.find((candidate) => candidate.name === stream);
    return found ? counted(found.messages, 'message') : '';
  },
  cli: ({ stream }) => `nats stream view ${shellWord(stream)}`,
  worksInPast: true,
  run: ({ stream }) => navigate(streamPath(stream, 'messages')),
});

const searchAll = defineAction<{ text: string }>({
  id: 'message.searchAll',
  icon: 'search',
  kind: 'plain',
  title: ({ text }) => `Find “${text}”`,
  detail: () => 'in all streams and buckets',
  cli: ({ text }) => `jetlab messages --search ${shellWord(text)}`,
  reads: true,
  async run({ text }, { host }) {
    const { openSearchAll } = await import('./search/SearchAllDialog.tsx');
    const { id } = await host.call('message.startSearch', { stream: null, query: textQuery(text) });
    openSearchAll({ id, text });
  },
});

/** Returns the command palette's row that searches all messages for what the user has typed. */
export function searchAllOffers(text: string, world: World): Offer[] {
  return text.length >= 2 && text.length <= 1_000 && world.streams?.length ? offer(searchAll, { text }, world) : [];
}

/** Turns on `allow_direct`, so that follower replicas can serve reads too, which makes browsing fast. */
export const allowDirect = defineAction<OnStream>({
  id: 'message.allowDirect',
  icon: 'fix',
  kind: 'plain',
  label: 'Turn on allow_direct',
  title: ({ stream }) => `Turn on allow_direct of ${stream}`,
  // Not `nats stream edit`, which also turns `no_ack` off.
  cli: ({ stream }) => `jetlab stream edit ${shellWord(stream)} allow_direct=true`,
  async run({ stream }, { host }) {
    const { config, revision } = await host.call('stream.get', { name: stream });
    const field = config.mirror ? 'mirror_direct' : 'allow_direct';
    await host.call('stream.update', { config: { ...config, [field]: true }, revision });
    toast({
      tone: 'plain',
      icon: 'streams',
      title: `${stream} allows direct reads`,
      text: 'Jetlab now reads messages from any replica.',
    });
  },
});

/** Returns the command palette's rows that open the messages of each stream. */
export function messageOffers(world: World): Offer[] {
  return (world.streams ?? []).flatMap(({ name }) =>
    offer(showMessages, { stream: name }, world, { group: 'places', words: 'browse search', onlyWhenSought: true }),
  );
}
