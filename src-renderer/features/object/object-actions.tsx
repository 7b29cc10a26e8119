import { defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { navigate, navigateLater } from '#renderer/state/route.ts';
import type { World } from '#renderer/state/world.ts';
import { bytes } from '#renderer/ui/figures.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import { bucketPath } from './object-path.ts';

const BucketDialog = lazyPart(async () => (await import('./BucketDialog.tsx')).BucketDialog);

interface OnBucket {
  bucket: string;
}

export const newObjectBucket = defineAction({
  id: 'object.newBucket',
  icon: 'plus',
  kind: 'plain',
  label: 'New bucket',
  title: () => 'New object bucket',
  cli: () => 'nats object add BUCKET',
  available: (_, world) =>
    world.lab?.phase === 'ready' || world.lab?.phase === 'degraded' || 'This needs a cluster with quorum.',
  run() {
    openDialog((close) => <BucketDialog edited={null} onClose={close} />);
  },
});

export const createDocuments = defineAction({
  id: 'object.example',
  icon: 'objects',
  kind: 'plain',
  label: 'Create documents example',
  title: () => 'Create documents example',
  detail: () => 'an object bucket with one text file',
  available: (_, world) => world.lab?.phase === 'ready' || 'This needs a lab whose nodes are all running.',
  async run(_, { host, world }) {
    const go = navigateLater();
    const [{ newObjectBucketDraft }, { enqueue }] = await Promise.all([
      import('#features/object/model/object-bucket.ts'),
      import('./upload-queue.ts'),
    ]);
    const num_replicas = Math.min(3, world.lab?.nodes.length ?? 1);
    const draft = { ...newObjectBucketDraft(), bucket: 'documents', num_replicas };
    const { bucket } = await host.call('object.createBucket', draft);
    const file = new File(['Drop your own files on this list to upload them.\n'], 'welcome.txt');
    const options = { chunkSize: null, metadata: {}, headers: {}, description: '' };
    enqueue(host, bucket, [{ name: file.name, file, replaces: 0 }], options);
    go(bucketPath(bucket));
  },
});

const showBucket = defineAction<OnBucket>({
  id: 'object.showBucket',
  icon: 'objects',
  kind: 'plain',
  title: ({ bucket }) => bucket,
  detail: ({ bucket }, world) => {
    const found = world.streams?.find((stream) => stream.name === `OBJ_${bucket}`);
    return found ? `Object bucket, ${bytes(found.bytes)}` : 'Object bucket';
  },
  cli: ({ bucket }) => `nats object ls ${bucket}`,
  worksInPast: true,
  run: ({ bucket }) => navigate(bucketPath(bucket)),
});

const verifyBucket = defineAction<OnBucket>({
  id: 'object.verify',
  icon: 'check',
  kind: 'plain',
  title: ({ bucket }) => `Verify all digests in ${bucket}`,
  cli: ({ bucket }) => `jetlab obj verify ${bucket}`,
  run: async ({ bucket }, { host }) => {
    navigate(bucketPath(bucket));
    await host.call('object.verifyBucket', { bucket });
  },
});

/** Returns the command palette's rows about object stores. */
export function objectOffers(world: World): Offer[] {
  const buckets = (world.streams ?? []).flatMap(({ name }) =>
    name.startsWith('OBJ_') ? [{ bucket: name.slice(4) }] : [],
  );
  return [
    ...offer(newObjectBucket, null, world, { words: 'create add object store' }),
    ...buckets.flatMap((bucket) => [
      ...offer(showBucket, bucket, world, { group: 'places', words: 'object store bucket' }),
      ...offer(verifyBucket, bucket, world, { words: 'object store', onlyWhenSought: true }),
    ]),
  ];
}
