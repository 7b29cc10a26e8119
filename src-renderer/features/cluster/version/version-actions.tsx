import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import type { World } from '#renderer/state/world.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';

const VersionDialog = lazyPart(async () => (await import('./VersionDialog.tsx')).VersionDialog);

/** The action that changes the nats-server version of one node, or of all nodes if `node` is `null`. */
export const changeVersion = defineAction<{ node: NodeName | null }>({
  id: 'lab.useVersion',
  icon: 'restart',
  kind: 'plain',
  label: 'Change…',
  title: ({ node }) => (node === null ? 'Change the version of nats-server…' : `Another nats-server for ${node}…`),
  detail: () => 'restarts one node after the other',
  cli: ({ node }) => (node === null ? 'jetlab use VERSION' : `jetlab use VERSION ${node}`),
  available: (_, world) => world.lab !== undefined || 'The state of the cluster is not known yet.',
  run: ({ node }) => openDialog((close) => <VersionDialog node={node} onClose={close} />),
});

export function versionOffers(world: World): Offer[] {
  return offer(changeVersion, { node: null }, world, { words: 'upgrade downgrade rolling old server release' });
}
