import { shellWord } from '#basics/text/shell-word.ts';
import { defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { kvPath, NEW_BUCKET } from '#renderer/state/paths.ts';
import { navigate, navigateLater } from '#renderer/state/route.ts';
import type { World } from '#renderer/state/world.ts';
import { toast } from '#renderer/ui/toasts.ts';

export const newBucket = defineAction({
  id: 'kv.newBucket',
  icon: 'plus',
  kind: 'plain',
  label: 'New bucket',
  title: () => 'New key-value bucket',
  cli: () => 'nats kv add',
  worksInPast: true,
  run: () => navigate(NEW_BUCKET),
});

const example: Record<string, unknown> = {
  'vehicle.truck-0417.route': {
    routeId: 'R-2291',
    status: 'planned',
    from: 'depot.rotterdam-2',
    to: 'depot.antwerp-1',
    stops: [
      { id: 'S1', place: 'Dordrecht', eta: '14:41' },
      { id: 'S2', place: 'Breda', eta: '15:04' },
    ],
    distanceKm: 102.7,
  },
  'vehicle.truck-0417.driver': { name: 'R. de Wit', until: '18:00' },
  'vehicle.truck-0417.position': { lat: 51.81, lon: 4.67 },
  'vehicle.truck-0418.position': { lat: 51.58, lon: 4.77 },
  'vehicle.van-1102.driver': { name: 'A. Maas', until: '16:30' },
  'depot.antwerp-1.gate': 'open',
  'policy.max-speed': 85,
  'policy.rest-hours': 11,
};

export const createFleet = defineAction({
  id: 'kv.example',
  icon: 'kv',
  kind: 'plain',
  label: 'Create fleet-state example',
  title: () => 'Create fleet-state example',
  detail: () => 'eight keys, 10 revisions per key',
  available: (_, world) => world.lab?.phase === 'ready' || 'This needs three running nodes.',
  async run(_, { host }) {
    const go = navigateLater();
    const { newKvDraft } = await import('#features/kv/model/kv-config.ts');
    const draft = newKvDraft({
      bucket: 'fleet-state',
      history: 10,
      description: 'Vehicles, depots and rules of the fleet',
    });
    await host.call('kv.createBucket', draft);
    for (const [key, value] of Object.entries(example)) {
      const text = JSON.stringify(value, null, 2);
      await host.call('kv.put', { bucket: 'fleet-state', key, value: btoa(text), expect: { at: 'any' } });
    }
    toast({ tone: 'plain', icon: 'kv', title: 'fleet-state created', text: 'It has eight example keys.' });
    go(kvPath('fleet-state'));
  },
});

interface OnBucket {
  bucket: string;
}

const showBucket = defineAction<OnBucket>({
  id: 'kv.show',
  icon: 'kv',
  kind: 'plain',
  title: ({ bucket }) => bucket,
  detail: () => 'Key-value bucket',
  cli: ({ bucket }) => `jetlab kv ls ${bucket}`,
  worksInPast: true,
  run: ({ bucket }) => navigate(kvPath(bucket)),
});

const compactBucket = defineAction<OnBucket>({
  id: 'kv.compact',
  icon: 'trash',
  kind: 'plain',
  label: 'Purge markers',
  title: ({ bucket }) => `Purge deleted markers of ${bucket}`,
  cli: ({ bucket }) => `jetlab kv compact ${shellWord(bucket)} --confirm ${shellWord(bucket)}`,
  run: async ({ bucket }) => (await import('./bulk/open-bulk.tsx')).openMarkers(bucket, { isUrgent: true }),
});

/** Returns the command palette's rows about KV buckets. */
export function kvOffers(world: World): Offer[] {
  const buckets = (world.streams ?? []).flatMap(({ name }) => (name.startsWith('KV_') ? [name.slice(3)] : []));
  const examples = buckets.includes('fleet-state') ? [] : [createFleet];
  return [
    ...[newBucket, ...examples].flatMap((action) => offer(action, null, world, { words: 'create add kv key value' })),
    ...buckets.flatMap((bucket) => offer(showBucket, { bucket }, world, { group: 'places', words: 'kv bucket keys' })),
    ...buckets.flatMap((bucket) => offer(compactBucket, { bucket }, world, { words: 'compact', onlyWhenSought: true })),
  ];
}
