import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { writeFaultCommand } from '#features/fault/model/fault-command.ts';
import { defineAction } from '#renderer/actions/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { nodeOf, type World } from '#renderer/state/world.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';

const DamageDialog = lazyPart(async () => (await import('./DamageDialog.tsx')).DamageDialog);
const RollBackDialog = lazyPart(async () => (await import('./RollBackDialog.tsx')).RollBackDialog);

interface OnDisk {
  node: NodeName;
}

/**
 * Returns `true` if the node is stopped or has crashed, and otherwise the reason why the action is disabled. A running
 * server still uses its disk.
 */
function isFree({ node }: OnDisk, world: World): true | string {
  const at = nodeOf(world, node)?.state.at;
  return (
    at === 'stopped' ||
    at === 'crashed' ||
    `Stop ${node} first. Jetlab damages or rolls back only the disk of a stopped node.`
  );
}

export const damageBlock = defineAction<OnDisk>({
  id: 'fault.damage',
  icon: 'bolt',
  kind: 'hold',
  label: 'Damage a block',
  title: ({ node }) => `Damage a block on ${node}`,
  detail: () => 'changes a byte of one block file, cuts the file short, or deletes it',
  cli: ({ node }, world) =>
    writeFaultCommand(
      {
        kind: 'storage.damage',
        aim: { by: 'node', node },
        stream: world.streams?.[0]?.name ?? 'STREAM',
        how: 'flip',
        seed: 1,
      },
      { confirm: node },
    ),
  available: isFree,
  run({ node }, { host, world }) {
    const streams = (world.streams ?? []).map(({ name }) => name);
    openDialog((close) => <DamageDialog node={node} streams={streams} host={host} onClose={close} />);
  },
});

export const rollBack = defineAction<OnDisk>({
  id: 'fault.rollBack',
  icon: 'restart',
  kind: 'hold',
  label: 'Roll back',
  title: ({ node }) => `Roll the disk of ${node} back`,
  detail: () => 'to its copy, which simulates a power loss',
  cli: ({ node }) => writeFaultCommand({ kind: 'storage.roll-back', aims: [{ by: 'node', node }] }, { confirm: node }),
  available: isFree,
  run({ node }, { host }) {
    openDialog((close) => <RollBackDialog node={node} host={host} onClose={close} />);
  },
});
