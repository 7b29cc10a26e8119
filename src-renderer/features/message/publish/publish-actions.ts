import { shellWord } from '#basics/text/shell-word.ts';
import { defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import type { World } from '#renderer/state/world.ts';
import { openPublishTo, publishDrawer, usePublish } from './publish-store.ts';

/** Opens the publish drawer, optionally with a subject. */
export const publishMessage = defineAction<{ subject: string } | null>({
  id: 'publish.open',
  icon: 'send',
  kind: 'plain',
  worksInPast: true,
  keys: 'Mod+Shift+E',
  label: 'Publish',
  title: (to) => (to === null ? 'Publish a message' : `Publish to ${to.subject}`),
  cli: (to) => `jetlab pub ${shellWord(to?.subject ?? 'SUBJECT')} 'BODY'`,
  run(to) {
    if (to !== null) openPublishTo(to.subject);
    else if (usePublish.getState().isOpen) usePublish.getState().close();
    else publishDrawer.open();
  },
});

export const stopPublishing = defineAction({
  id: 'publish.stop',
  icon: 'stop',
  kind: 'plain',
  title: () => 'Stop publishing',
  available: () => true,
  run: (_, { host }) => host.call('publish.stop', null),
});

export function publishOffers(world: World): Offer[] {
  return [
    ...offer(publishMessage, null, world, { words: 'send message request' }),
    ...offer(stopPublishing, null, world, { onlyWhenSought: true }),
  ];
}
