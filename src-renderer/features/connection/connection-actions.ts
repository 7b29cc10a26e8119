import type { Connection } from '#basics/nats/connection.ts';
import { defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { currentTarget, navigate, openTarget } from '#renderer/state/route.ts';
import type { World } from '#renderer/state/world.ts';

const connectApplication = defineAction({
  id: 'connection.application',
  icon: 'plug',
  kind: 'plain',
  title: () => 'Connect my program',
  detail: () => 'addresses, and programs that use them',
  run: () => navigate('/connections'),
});

const newConnection = defineAction({
  id: 'connection.new',
  icon: 'plus',
  kind: 'plain',
  title: () => 'Connect to another cluster',
  detail: () => 'to read it, and to change what you allow',
  run: async () => (await import('./ConnectionDialog.tsx')).openConnectionDialog(null),
});

const openConnection = defineAction<Pick<Connection, 'id' | 'label' | 'urls'>>({
  id: 'connection.open',
  icon: 'plug',
  kind: 'plain',
  title: ({ label }) => `Open ${label}`,
  detail: ({ urls }) => urls.join(', '),
  run: ({ id }) => openTarget(id),
});

export function connectionOffers(world: World): Offer[] {
  const others = (world.topic('connection.list') ?? []).filter(
    ({ id, problem }) => problem === null && id !== currentTarget(),
  );
  return [
    ...offer(connectApplication, null, world, {
      words: 'application client url address login code',
      onlyWhenSought: true,
    }),
    ...offer(newConnection, null, world, { words: 'new connection context remote servers', onlyWhenSought: true }),
    ...others.flatMap(({ id, label, urls }) =>
      offer(openConnection, { id, label, urls }, world, {
        group: 'places',
        words: 'connection context cluster',
        onlyWhenSought: true,
      }),
    ),
  ];
}
